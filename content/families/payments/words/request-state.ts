/** The table of what each request is doing: which call it waits for, or what it answered. */
import { eventsByLane, latestUpTo } from '#content/words/lanes.ts';
import { openSpans, type Span } from '#content/words/open-spans.ts';
import { inLine } from '#content/words/reading.ts';
import { sentenceIn, spelt } from '#content/words/spelling.ts';
import type { StatePart } from '#content/words/tables.ts';
import { duration } from '#content/words/time.ts';
import type { TraceMessage } from '#contract/verdict/trace.ts';
import { answerInWords, askInWords, isRequest } from './calls.ts';
import type { PaymentsScene } from './scene.ts';

/** Nobody reads more pending calls than this. */
const mostPending = 3;

interface Asked extends Span {
  message: TraceMessage;
}

export function requestsAfter(scene: PaymentsScene): (index: number) => StatePart {
  const { trace, names } = scene;
  const byLane = eventsByLane(trace);
  const heard = answersHeard(scene);
  const endOf = new Map<number, number>();
  trace.events.forEach(({ node, kind, state }, index) => {
    if (isRequest(trace.lanes?.[node]) && !endOf.has(node) && (kind === 'crash' || 'answer' in state))
      endOf.set(node, index);
  });
  const lanes = byLane.flatMap((events, lane) => {
    if (!isRequest(trace.lanes?.[lane])) return [];
    const asked = events.flatMap((from) =>
      (trace.events[from]!.sent ?? []).map((message): Asked => ({
        message,
        from,
        until: (heard.get(message.id) ?? Infinity) - 1,
      })),
    );
    return [{ lane, events, pendingAfter: openSpans(asked, mostPending) }];
  });
  return (index) => ({
    title: 'Requests',
    columns: ['now'],
    rows: lanes.map(({ lane, events, pendingAfter }) => {
      // The answer stays in the table, even if a timer or a call returns later.
      const latest = Math.min(latestUpTo(events, index), endOf.get(lane) ?? Infinity);
      const text = latest < 0 ? 'not arrived yet' : doing(scene, latest, pendingAfter(index));
      return { name: names.short(lane), cells: [{ text, changed: latest === index }] };
    }),
  });
}

function doing(scene: PaymentsScene, latest: number, waitsFor: readonly Asked[]): string {
  const { trace } = scene;
  const { kind, state } = trace.events[latest]!;
  if (kind === 'crash') return 'killed';
  if (state.answer === 'none') return 'never answered';
  if (state.answer === 'rejected') return spelt(trace, 'rejected');
  if (typeof state.answer === 'string') return inLine(sentenceIn(trace, state.answer), 60);
  if ('answer' in state)
    return `answered ${answerInWords(state.answer, state.body)}${state.lost === true ? ', lost' : ''}`;
  if (waitsFor.length === 0) return 'running';
  const since = duration(trace.events[waitsFor[0]!.from]!.at);
  return `waiting for ${waitsFor.map(({ message }) => askInWords(scene, message)).join(' and ')} since ${since}`;
}

/** Maps a call's message id to the event that received its answer. */
function answersHeard({ trace }: PaymentsScene): ReadonlyMap<number, number> {
  const askOf = new Map<number, number>();
  const heard = new Map<number, number>();
  trace.events.forEach(({ kind, message, sent = [], node }, index) => {
    if (kind !== 'receive' || !message) return;
    const ask = askOf.get(message.id);
    if (ask !== undefined) heard.set(ask, index);
    if (isRequest(trace.lanes?.[node])) return;
    for (const answer of sent) askOf.set(answer.id, message.id);
    // After a lost answer, the next event sends the call again.
    if (sent[0]?.arrives?.length === 0) heard.set(message.id, index + 1);
  });
  return heard;
}
