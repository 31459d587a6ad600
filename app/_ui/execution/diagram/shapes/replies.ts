/**
 * Positions the start of replies from nodes that the judge plays. No event says when they were sent, so each starts
 * between its request's arrival and its own receipt. That way no node seems to answer a request before it arrives.
 */
import type { DiagramWords } from '#content/words/diagram-words.ts';
import type { MessageLine } from './message-line.ts';

/** When a request arrives if nothing else says: a fraction of the way from its send to the receipt of its reply. */
const arrival = 0.45;
/** When a reply starts: a fraction of the way from its request's arrival to its own receipt. */
const thought = 0.25;

export function repliesAfterRequests(
  lines: readonly MessageLine[],
  requestAmong: DiagramWords['requestAmong'],
): MessageLine[] {
  const moved = new Map<MessageLine, MessageLine>();
  const open = new Map<string, MessageLine[]>();
  for (const line of lines) {
    if (line.send === undefined) continue;
    const way = wayOf(line.message.from, line.message.to);
    const there = open.get(way);
    if (there) there.push(line);
    else open.set(way, [line]);
  }
  for (const line of lines) {
    const { message, send, receive, to, from } = line;
    if (send !== undefined || receive === undefined) continue;
    const asked = open.get(wayOf(message.to, message.from));
    const earlier = asked?.filter((one) => one.send! < receive && one.fate !== 'lost') ?? [];
    const requests = earlier.map((one) => one.message);
    const request = earlier[requestAmong(message, requests)];
    if (!request) continue;
    const latest = request.from.y + (to.y - request.from.y) * arrival;
    const arrives = (moved.get(request) ?? request).to.y;
    const reached = arrives < to.y - least ? arrives : Math.min(arrives, latest);
    // A request that was answered must have arrived, even if the trace's notes disagree.
    if (reached < arrives || request.fate === 'flying')
      moved.set(request, { ...request, fate: 'received', to: { x: from.x, y: reached } });
    const earliest = reached + (to.y - reached) * thought;
    if (from.y < earliest) moved.set(line, { ...line, from: { ...from, y: earliest } });
  }
  return lines.map((line) => moved.get(line) ?? line);
}

/** A reply's minimum vertical drop, in pixels. */
const least = 8;

const wayOf = (from: number, to: number): string => `${from} ${to}`;
