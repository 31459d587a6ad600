/** A history's calls and answers as the messages of its trace. */
import type { TraceMessage } from '#contract/verdict/trace.ts';
import { placeOf } from '../book-entries.ts';
import type { History } from '../history.ts';
import type { Call } from '../runs.ts';
import type { Store } from '../store.ts';
import type { Bookkeeper } from './ledger.ts';

export function messagesOf({ runs, happenings, store }: History, keeper: Bookkeeper) {
  const laneOf = (call: Call) => runs.length + (call.name === 'create' ? 1 : 0);
  /** Calls that were never carried out because their handler was killed first. */
  const lost = new Set(happenings.flatMap((one) => (one.kind === 'killed' && one.lost ? [one.call] : [])));
  /** Calls whose answer was lost, so that the SDK sent them again. */
  const unheard = new Set(happenings.flatMap((one) => (one.kind === 'unheard' ? [one.call] : [])));
  const arrivesIn = (event: number) => (event < 0 ? {} : { arrives: [happenings[event]!.at] });

  /** What a call resolved to, in a few characters. */
  const resultOf = (call: Call): string => {
    const { verb, outcome } = call;
    if (outcome?.kind !== 'answered') return unheard.has(call) ? 'done' : 'nothing';
    if (outcome.json === undefined) return 'done';
    return verb === 'charge' ? (JSON.parse(outcome.json) as { id: string }).id : keeper.result(call, outcome.json);
  };
  const asking = (call: Call): TraceMessage => ({
    id: 2 * call.id,
    from: call.request,
    to: laneOf(call),
    type: call.name,
    body: argumentsOf(call, store),
    ...(lost.has(call) ? { arrives: [] } : arrivesIn(call.effectIn ?? -1)),
  });
  const answering = (call: Call, failed: string | null): TraceMessage => ({
    id: 2 * call.id + 1,
    from: laneOf(call),
    to: call.request,
    type: failed ?? `${call.name} → ${resultOf(call)}`,
    ...(unheard.has(call) ? { arrives: [] } : arrivesIn(call.settledIn)),
  });
  const isAnswered = (call: Call): boolean => call.settledIn >= 0 || unheard.has(call);
  return { asking, answering, isAnswered, resultOf };
}

function argumentsOf(call: Call, { functions }: Store): NonNullable<TraceMessage['body']> {
  const given = JSON.parse(call.args) as NonNullable<TraceMessage['body']>[];
  if (placeOf(call) !== 'store') return given[0] ?? {};
  const named = functions[call.name]!.parameters.map((name, index) => [name, given[index] ?? null] as const);
  return { key: call.storeKey ?? '', ...Object.fromEntries(named.filter(([, value]) => value !== null)) };
}
