/**
 * The place of each lane from left to right. Requests stand beside what they share (A, store, B, processor), and the sides of a partition
 * are neighbours, as far as one order allows it for the whole trace.
 */
import { wordsOf } from '../../../content/words/lookup.ts';
import { type Partition, partitionsOf } from '../../../content/words/partitions.ts';
import type { Trace } from '../../../contract/trace.ts';

/** More lanes than this have too many orders to try. */
const mostTried = 6;

/** For each lane its place. */
export function placesOf(trace: Trace): number[] {
  const order = wordsOf(trace).diagram.laneOrder(trace) ?? sidesTogether(trace);
  const places = Array.from({ length: trace.nodes }, (_, lane) => lane);
  order.forEach((lane, place) => (places[lane] = place));
  return places;
}

function sidesTogether(trace: Trace): number[] {
  const { nodes, cuts = [] } = trace;
  const given = Array.from({ length: nodes }, (_, lane) => lane);
  if (cuts.length === 0 || nodes > mostTried || nodes < 3) return given;
  const partitions = partitionsOf(trace).map(({ sides }) => sides);
  let best = given;
  let least = tornIn(given, partitions);
  for (const order of ordersOf(given)) {
    if (least === 0) break;
    const torn = tornIn(order, partitions);
    if (torn < least) [best, least] = [order, torn];
  }
  return best;
}

/** How often a side is interrupted by a node of another one. */
function tornIn(order: readonly number[], partitions: readonly Partition['sides'][]): number {
  let torn = 0;
  for (const sides of partitions) {
    const side = order.map((node) => sides.findIndex((one) => one.includes(node)));
    torn += side.filter((one, place) => place > 0 && one !== side[place - 1]).length - (sides.length - 1);
  }
  return torn;
}

/** Every order, beginning with those that move the last lanes only. */
function* ordersOf(rest: readonly number[], head: readonly number[] = []): Generator<number[]> {
  if (rest.length === 0) yield [...head];
  for (const next of rest)
    yield* ordersOf(
      rest.filter((one) => one !== next),
      [...head, next],
    );
}
