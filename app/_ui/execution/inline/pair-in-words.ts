/** Explains how two events relate: the chain by which one could cause the other, or what each lane did not yet know. */
import { capitalised } from '#content/words/reading.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { type Causality, causalPast } from '../story/happened-before.ts';
import { momentOf, namesOf } from '../story/names.ts';

/** Empty if either is a network event. */
export function pairInWords(trace: Trace, direct: Causality, one: number, another: number): string {
  const [first, second] = one < another ? [one, another] : [another, one];
  if (!direct[first] || !direct[second] || first === second) return '';
  const moments = `${capitalised(momentOf(trace, first))} happened before ${momentOf(trace, second)}`;
  const way = wayBetween(direct, first, second);
  if (way === null)
    return `Neither happened before the other. ${capitalised(notKnown(trace, direct, second, first))}, and ${notKnown(trace, direct, first, second)}.`;
  const hops = way.flatMap((index, i) => {
    const next = way[i + 1];
    return next === undefined || trace.events[index]!.node === trace.events[next]!.node
      ? []
      : [hop(trace, index, next)];
  });
  return hops.length === 0
    ? `${moments}: both belong to ${laneInside(trace, first)}.`
    : `${moments}: ${hops.join(', then ')}.`;
}

/** "process 0 sent a message at tick 5 that process 2 received at tick 9" */
const hop = (trace: Trace, send: number, receive: number): string =>
  `${laneInside(trace, send)} sent a message at ${momentOf(trace, send)} that ${laneInside(trace, receive)} received at ${momentOf(trace, receive)}`;

/** "at tick 12, process 2 knew about process 0 only up to tick 3" */
function notKnown(trace: Trace, direct: Causality, knower: number, event: number): string {
  const { node } = trace.events[event]!;
  const known = Math.max(...[...causalPast(direct, knower)].filter((index) => trace.events[index]!.node === node), -1);
  const what =
    known < 0
      ? `nothing about ${laneInside(trace, event)}`
      : `about ${laneInside(trace, event)} only up to ${momentOf(trace, known)}`;
  return `at ${momentOf(trace, knower)}, ${laneInside(trace, knower)} knew ${what}`;
}

/** The shortest chain of causes from `first` to `last`, both included; null if there is none. */
function wayBetween(direct: Causality, first: number, last: number): number[] | null {
  const next = new Map<number, number>();
  const open = [last];
  for (let index = open.shift(); index !== undefined && index !== first; index = open.shift())
    for (const cause of direct[index] ?? []) {
      if (next.has(cause)) continue;
      next.set(cause, index);
      open.push(cause);
    }
  if (!next.has(first)) return null;
  const way = [first];
  for (let step = next.get(first); step !== undefined; step = next.get(step)) way.push(step);
  return way;
}

const laneInside = (trace: Trace, index: number): string => namesOf(trace).inText(trace.events[index]!.node);
