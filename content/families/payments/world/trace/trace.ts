/** Draws an execution, with one lane per request, one for the store and one for the processor. */
import { counted } from '#contract/text/counted.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Finding } from '#grader/check/finding.ts';
import type { Happening, History } from '../history.ts';
import type { Call } from '../runs.ts';
import { letter, startOf } from '../schedule.ts';
import { type Ledger, moneyMoved, recordLedger } from './ledger.ts';
import { messagesOf } from './messages.ts';
import { OwnFormatLedger } from './own-format-ledger.ts';
import { endState, requestState, settledState, storeState } from './states.ts';

/** The events that a counterexample shows: those up to the violation. Later polls and responses add nothing. */
export const toldOf = ({ causes }: Finding): number[] =>
  Array.from({ length: Math.max(...causes) + 1 }, (_, event) => event);

/** Draws the history with one event per happening, so that findings can cite events by the same indices. */
export function traceOf(history: History): Trace {
  const { runs, happenings, printed, glimpses } = history;
  const keeper = history.store.readable ? recordLedger(startOf(history.schedule)) : new OwnFormatLedger(history);
  const { asking, answering, isAnswered, resultOf } = messagesOf(history, keeper);
  const issuedIn = callsByEvent(history);
  const sent = (index: number, request: number) => {
    const calls = (issuedIn.get(index) ?? []).filter((call) => call.request === request);
    return calls.length > 0 ? { ...withLedger(keeper.issued?.(calls)), sent: calls.map(asking) } : {};
  };

  const told = (one: Happening, index: number): TraceEvent => {
    const { at } = one;
    switch (one.kind) {
      case 'arrival':
        return { at, node: one.run.index, kind: 'start', state: requestState(one.run), ...sent(index, one.run.index) };
      case 'effect': {
        const { call, failed } = one;
        const message = asking(call);
        const state = call.name === 'create' ? { 'money moved': one.moves } : storeState(one);
        const ledger = call.moved ? { moved: moneyMoved(call, call.moved, runs) } : keeper.effect(call);
        const reply = isAnswered(call) && { sent: [answering(call, failed)] };
        return { at, node: message.to, kind: 'receive', message, state, ...withLedger(ledger), ...reply };
      }
      case 'settled': {
        const { call } = one;
        const node = call.request;
        const state = { ...requestState(runs[node]!), ...settledState(call, resultOf(call)) };
        if (call.effectIn === null)
          return { at, node, kind: call.name === 'sleep' ? 'timer' : 'local', state, ...sent(index, node) };
        const failed = call.outcome?.kind === 'failed' ? call.outcome.code : null;
        return { at, node, kind: 'receive', message: answering(call, failed), state, ...sent(index, node) };
      }
      case 'failover':
        return {
          at,
          node: runs.length,
          kind: 'restart',
          state: storeState(one),
          ...withLedger(keeper.failover?.(one)),
        };
      case 'unheard': {
        const node = one.call.request;
        return { at, node, kind: 'timer', state: requestState(runs[node]!), ...sent(index, node) };
      }
      case 'killed':
        return {
          at,
          node: one.call.request,
          kind: 'crash',
          state: { ...requestState(runs[one.call.request]!), waitingFor: one.call.name },
        };
      case 'end':
        return { at, node: one.run.index, kind: 'local', state: { ...requestState(one.run), ...endState(one.run) } };
    }
  };
  const events = happenings.map((one, index) => {
    const console = printed.get(one);
    const glimpse = glimpses.get(one);
    return { ...told(one, index), ...(console !== undefined && { console }), ...(glimpse && { glimpse }) };
  });
  const lanes = [...runs.map(({ index }) => `Request ${letter(index)}`), history.store.lane, 'Processor'];
  return { nodes: lanes.length, lanes, events, ...omittedFrom(history) };
}

const withLedger = (ledger: Ledger = {}) => (Object.keys(ledger).length > 0 ? { ledger } : {});

/** The calls that get a message, by the event that made them. */
function callsByEvent({ calls, happenings }: History): ReadonlyMap<number, Call[]> {
  const isShown = ({ id, name, issuedIn, issuedAt, effectIn }: Call): boolean => {
    // A call made in a skipped step of a long poll has no event to leave from.
    if (name === 'sleep' || happenings[issuedIn]?.at !== issuedAt) return false;
    const effect = effectIn === null ? undefined : happenings[effectIn];
    return effect === undefined || (effect.kind === 'effect' && effect.call.id === id);
  };
  return Map.groupBy(calls.filter(isShown), ({ issuedIn }) => issuedIn);
}

/** Summarises the steps of long polls: 2,455 calls of get say no more than one. */
function omittedFrom({ happenings, unwritten }: History): Pick<Trace, 'omitted'> {
  const omitted = [...unwritten].flatMap(([before, { events, reads, name }]) => {
    const what = `${counted(reads, 'more call')} of ${name}`;
    return before < happenings.length && reads > 0 ? [{ before, events, what }] : [];
  });
  return omitted.length === 0 ? {} : { omitted };
}
