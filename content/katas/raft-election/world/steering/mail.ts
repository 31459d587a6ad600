/** Enters events and their messages into a history. */
import { letterFor } from '#grader/kit/world/steering.ts';
import { type Copy, type Happening, type History, isIdle, type NodeEvent, type Sent } from '../history.ts';

export const inFlight = ({ copies }: History): Copy[] => copies.filter(({ endedIn }) => endedIn === null);

/** Puts copies of messages in flight. */
export function post(history: History, messages: readonly Sent[], sentIn: Happening): void {
  const taken = new Set(inFlight(history).map(({ letter }) => letter));
  for (const message of messages) {
    const letter = letterFor(history.copies.length, taken);
    taken.add(letter);
    history.copies.push({ message, sentIn, endedIn: null, letter });
  }
}

/** Enters what a schedule did. A message that neither arrived nor is `flying` was lost. */
export function enterOpening(history: History, events: readonly NodeEvent[], flying: readonly Sent[]): void {
  const arrivals = Map.groupBy(events, ({ received }) => received);
  const waiting = Map.groupBy(flying, (message) => message);
  for (const event of events) {
    if (isIdle(event) || isPlainStart(event)) continue;
    history.happenings.push(event);
    const lost = event.sent.find((message) => !arrivals.has(message) && !waiting.has(message));
    const loss: Happening[] = lost ? [{ kind: 'drop', move: 0, message: lost }] : [];
    history.happenings.push(...loss);
    for (const message of event.sent)
      for (const endedIn of arrivals.get(message) ?? (waiting.has(message) ? [] : loss))
        history.copies.push({ message, sentIn: event, endedIn, letter: '' });
    const left = event.sent.flatMap((message) => waiting.get(message) ?? []);
    if (left.length > 0) post(history, left, event);
  }
}

const isPlainStart = ({ kind, sent, after }: NodeEvent): boolean =>
  kind === 'start' && sent.length === 0 && after.memory?.role === 'Follower';
