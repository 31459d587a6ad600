/**
 * Orders the lanes from left to right. Unless the kata has its own order, each side of a partition stays together, as
 * far as one order for the whole trace allows.
 */
import { wordsOf } from '#content/find-words.ts';
import { type Column, foldedColumns, type Unfolded } from '#content/words/columns.ts';
import { type Partition, partitionsOf } from '#content/words/partitions.ts';
import type { Trace } from '#contract/verdict/trace.ts';

/** More lanes than this have too many orders to try. */
const mostTried = 6;

/** The diagram's vertical lines, from left to right. */
export function columnsFor(trace: Trace, unfolded: Unfolded): Column[] {
  if (unfolded) return foldedColumns(trace, unfolded);
  const columns: Column[] = [];
  placesOf(trace).forEach((place, lane) => (columns[place] = { lanes: [lane], isFold: false }));
  return columns;
}

/** Each lane's position, from 0. */
export function placesOf(trace: Trace): number[] {
  const order = wordsOf(trace).diagram.laneOrder(trace) ?? sidesTogether(trace);
  const places = Array.from({ length: trace.nodes }, (_, lane) => lane);
  order.forEach((lane, place) => (places[lane] = place));
  return places;
}

function sidesTogether(trace: Trace): number[] {
  const { nodes, cuts = [] } = trace;
  const given = Array.from({ length: nodes }, (_, lane) => lane);
  if (cuts.length === 0 || trace.groups || nodes > mostTried || nodes < 3) return given;
  const partitions = partitionsOf(trace).map(({ sides }) => sides);
  let best = given;
  let least = tornIn(given, partitions);
  for (const order of ordersOf(given)) {
    if (least === 0) break;
    const torn = tornIn(order, partitions);
    if (torn < least) {
      best = order;
      least = torn;
    }
  }
  return best;
}

/** How often a node of another side interrupts a side. */
function tornIn(order: readonly number[], partitions: readonly Partition['sides'][]): number {
  let torn = 0;
  for (const sides of partitions) {
    const side = order.map((node) => sides.findIndex((one) => one.includes(node)));
    torn += side.filter((one, place) => place > 0 && one !== side[place - 1]).length - (sides.length - 1);
  }
  return torn;
}

/** Every permutation, starting with those that move only the last lanes. */
function* ordersOf(rest: readonly number[], head: readonly number[] = []): Generator<number[]> {
  if (rest.length === 0) yield [...head];
  for (const next of rest)
    yield* ordersOf(
      rest.filter((one) => one !== next),
      [...head, next],
    );
}
