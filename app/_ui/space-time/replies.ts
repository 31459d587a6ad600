/**
 * Where replies of the judge's nodes begin. No event says when they were sent, but each was after its request had arrived, and before it
 * was received itself: their lines begin between the two, so that nobody seems to answer what has not reached it yet.
 */
import type { DiagramWords } from '../../../content/words/diagram-words.ts';
import type { MessageLine } from './messages.ts';

/** Of the way from the sending of a request to the receipt of its reply, where nothing else says when the request arrived. */
const arrival = 0.45;
/** Of the way from a request's arrival to the receipt of its reply. */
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
    const request =
      earlier[
        requestAmong(
          message,
          earlier.map((one) => one.message),
        )
      ];
    if (!request) continue;
    const latest = request.from.y + (to.y - request.from.y) * arrival;
    const arrives = (moved.get(request) ?? request).to.y;
    const reached = arrives < to.y - least ? arrives : Math.min(arrives, latest);
    // What was answered has arrived, whatever was noted of it.
    if (reached < arrives || request.fate === 'flying')
      moved.set(request, { ...request, fate: 'received', to: { x: from.x, y: reached } });
    const earliest = reached + (to.y - reached) * thought;
    if (from.y < earliest) moved.set(line, { ...line, from: { ...from, y: earliest } });
  }
  return lines.map((line) => moved.get(line) ?? line);
}

/** Pixels that a reply falls at least. */
const least = 8;

const wayOf = (from: number, to: number): string => `${from} ${to}`;
