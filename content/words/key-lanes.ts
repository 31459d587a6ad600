/** Chooses the nodes of a large cluster that a reader needs to see. The diagram and the terminal fold the others. */
import { isNodeFault } from '#contract/verdict/faults.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { foldableTogether, type Unfolded } from './columns.ts';
import { lanesOf } from './lanes.ts';
import { partitionsOf } from './partitions.ts';

interface Citing {
  trace: Trace;
  causes?: readonly number[];
  violatedAt?: number;
  atFault?: number;
  mentioned?: readonly number[];
}

/** A cluster of up to this many nodes is not folded. */
export const wholeLanesMost = 8;
/** How many lanes stay unfolded. More would leave no room for labels, so only a sentence that names more gets them. */
const usualLanes = 4;
const namedLanesMost = 7;
/** A fault may be far from the mistake, so faults leave room for the nodes that led to it. */
const faultyLanesMost = 2;

/** An author's sentence may blame a node without citing any of its events: "Node 21 never delivered 1". */
export function withMentions<Cited extends Citing>(citing: Cited, sentence: string): Cited {
  const ids = citing.trace.ids ?? lanesOf(citing.trace);
  return { ...citing, mentioned: [...sentence.matchAll(/\bnode\s(\d+)/gi)].map(([, id]) => ids.indexOf(Number(id))) };
}

/** The nodes that the verdict names, then those that suffered a fault, then those that led to the cited events. */
export function keyLanes({ trace, causes = [], violatedAt, atFault, mentioned = [] }: Citing): Unfolded {
  if (!trace.clients || trace.nodes <= wholeLanesMost) return undefined;
  const { events, nodes } = trace;
  const distinct = (lanes: readonly number[]) => [...new Set(lanes)].filter((lane) => lane >= 0 && lane < nodes);
  const cited = [violatedAt ?? -1, ...causes].filter((index) => events[index]);
  const citedLanes = cited.map((index) => events[index]!.node);
  const named = distinct([atFault ?? -1, ...citedLanes, ...mentioned]).slice(0, namedLanesMost);
  // If nothing is cited, the story is what clients asked for and saw.
  const leading =
    cited.length > 0
      ? ledTo(trace, new Set(cited))
      : [...events.filter(({ ledger }) => ledger).map(({ node }) => node), ...lanesOf(trace)];
  const faulty = distinct(faultyLanes(trace)).filter((lane) => !named.includes(lane));
  const suffered = [...leading.filter((lane) => faulty.includes(lane)), ...faulty];
  const wanted = distinct([...named, ...distinct(suffered).slice(0, faultyLanesMost), ...leading]);
  const chosen = wanted.slice(0, Math.max(usualLanes, Math.min(named.length + 1, namedLanesMost)));
  // A fold of one node would save no room.
  const alone = foldableTogether(trace)
    .map((together) => together.filter((lane) => !chosen.includes(lane)))
    .filter(({ length }) => length === 1);
  return new Set([...chosen, ...alone.flat()]);
}

/** The nodes that crashed or paused, and those that were cut off alone or in a pair. The latest of each come first. */
const faultyLanes = (trace: Trace): number[] => [
  ...trace.events.flatMap(({ kind, node }) => (isNodeFault(kind) ? [node] : [])).reverse(),
  ...partitionsOf(trace)
    .flatMap(({ sides }) => sides.filter(({ length }) => length <= 2).flat())
    .reverse(),
];

/**
 * The nodes from which messages led to the cited events: by fewest hops, and then latest first. A message that a cited
 * node missed counts too, because its loss may be the cause.
 */
function ledTo({ events }: Trace, cited: ReadonlySet<number>): number[] {
  const hopsByLane = new Map<number, number>();
  const hopsByMessage = new Map<number, number>();
  const reach = (lane: number, hops: number) => hopsByLane.set(lane, Math.min(hops, hopsByLane.get(lane) ?? hops));
  for (let index = Math.max(...cited); index >= 0; index--) {
    const { node, message, sent = [] } = events[index]!;
    if (cited.has(index)) reach(node, 0);
    for (const { id, to } of sent) {
      const hops = hopsByLane.get(to) === 0 ? 1 : hopsByMessage.get(id);
      if (hops !== undefined) reach(node, hops);
    }
    const hops = hopsByLane.get(node);
    if (message && hops !== undefined) hopsByMessage.set(message.id, hops + 1);
  }
  return [...hopsByLane].toSorted(([, one], [, other]) => one - other).map(([lane]) => lane);
}
