/** Enters events and their messages into a history. */
import { letterFor } from '#grader/kit/world/steering.ts';
import type { Flight } from '#grader/sim/world/schedule.ts';
import type { Copy, Happening, History, NodeEvent } from './history.ts';

export const inFlight = <M, D, S>({ copies }: History<M, D, S>): Copy<M, D, S>[] =>
  copies.filter(({ endedIn }) => endedIn === null);

/** Puts copies of messages in flight. */
export function post<M, D, S>(
  history: History<M, D, S>,
  messages: readonly Flight<M, D>[],
  sentIn: Happening<M, D, S>,
): void {
  const taken = new Set(inFlight(history).map(({ letter }) => letter));
  for (const message of messages) {
    const letter = letterFor(history.copies.length, taken);
    taken.add(letter);
    history.copies.push({ message, sentIn, endedIn: null, letter });
  }
}

/** Enters what a schedule did. A message that neither arrived nor is `flying` was lost. */
export function enterOpening<M, D, S>(
  history: History<M, D, S>,
  events: readonly NodeEvent<M, D, S>[],
  flying: readonly Flight<M, D>[],
): void {
  const arrivals = Map.groupBy(events, ({ received }) => received);
  const waiting = Map.groupBy(flying, (message) => message);
  for (const event of events) {
    history.happenings.push(event);
    const lost = event.sent.find((message) => !arrivals.has(message) && !waiting.has(message));
    const loss: Happening<M, D, S>[] = lost ? [{ kind: 'drop', move: 0, message: lost }] : [];
    history.happenings.push(...loss);
    for (const message of event.sent)
      for (const endedIn of arrivals.get(message) ?? (waiting.has(message) ? [] : loss))
        history.copies.push({ message, sentIn: event, endedIn, letter: '' });
    const left = event.sent.flatMap((message) => waiting.get(message) ?? []);
    if (left.length > 0) post(history, left, event);
  }
}
