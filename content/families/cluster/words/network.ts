/**
 * Describes what the network did. It has no events of its own, so each fact is attached to the nearest event of a node.
 */
import { inRanges } from '#content/words/id-ranges.ts';
import { eventsAfterCutChanges, sidesOf } from '#content/words/partitions.ts';
import { isLate, passagesOf, type Passage } from '#content/words/passages.ts';
import { enumerated } from '#content/words/reading.ts';
import type { Names } from '#content/words/scene.ts';
import type { Trace } from '#contract/verdict/trace.ts';

/** The longest that the network takes to deliver a message, unless a schedule delays it. */
export const usualDelayMs = 20;

/**
 * Clauses by event: partitions that began or ended before it, a duplicate or slow message that it received, and its
 * lost messages.
 */
export function networkRemarks(
  trace: Trace,
  names: Names,
  lateAfterMs = usualDelayMs,
): ReadonlyMap<number, readonly string[]> {
  const remarks = new Map<number, string[]>();
  const remark = (index: number, words: string) => remarks.set(index, [...(remarks.get(index) ?? []), words]);
  for (const index of eventsAfterCutChanges(trace)) {
    const cut = cutInWords(trace, names, trace.events[index]!.at) ?? 'The network has healed.';
    remark(index, `by now ${cut.charAt(0).toLowerCase()}${cut.slice(1, -1)}`);
  }
  const passages = passagesOf(trace, new Set());
  for (const passage of passages) {
    const { send, receive, arrives, duplicate } = passage;
    if (receive === undefined) continue;
    if (duplicate) remark(receive, 'the message is a duplicate');
    else if (isLate(trace, passage, lateAfterMs))
      remark(receive, `the message was slow: it took ${Math.round(arrives! - trace.events[send!]!.at)} ms`);
  }
  for (const [send, lanes] of unreached(passages)) {
    const to = enumerated(inRanges([...lanes].map(names.id)));
    remark(send, lanes.size === 1 ? `its message to node ${to} is lost` : `its messages to nodes ${to} are lost`);
  }
  return remarks;
}

/**
 * By sending event, the lanes that no copy of a message reached. Older traces note no arrivals, so a loss would be a
 * guess.
 */
function unreached(passages: readonly Passage[]): ReadonlyMap<number, ReadonlySet<number>> {
  const surviving = new Set(
    passages.filter(({ fate }) => fate !== 'lost' && fate !== 'down').map(({ message }) => message.id),
  );
  const found = new Map<number, Set<number>>();
  for (const { send, message } of passages)
    if (send !== undefined && message.arrives && !surviving.has(message.id))
      found.set(send, (found.get(send) ?? new Set<number>()).add(message.to));
  return found;
}

/** "The network is partitioned: 0 and 1 are cut off from 2, 3 and 4."; null if no link is cut. */
export function cutInWords({ nodes, cuts = [] }: Trace, names: Names, at: number): string | null {
  const now = cuts.filter(({ since, until = Infinity }) => since <= at && at < until);
  if (now.length === 0) return null;
  const sides = sidesOf(now, nodes);
  const groups = sides.map((side) => enumerated(inRanges(side.map(names.id))));
  if (sides.length > 2)
    return `The network is partitioned into the groups ${enumerated(groups.map((one) => `(${one})`))}.`;
  if (sides.length === 2)
    return `The network is partitioned: ${groups[0]} ${sides[0]!.length === 1 ? 'is' : 'are'} cut off from ${groups[1]}.`;
  const [{ from, to }, ...others] = now as [(typeof now)[0], ...typeof now];
  const more =
    others.length === 0 ? '' : `, as are those on ${others.length} other link${others.length === 1 ? '' : 's'}`;
  return `Messages from ${names.inText(from)} to ${names.inText(to)} are lost${more}.`;
}
