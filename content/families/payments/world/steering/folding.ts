/** Chooses the part of a long opening that the diagram only counts, so that a handler that polls cannot fill it. */
import { callsTold } from '../play/chronicle.ts';
import type { History } from '../history.ts';
import type { Call } from '../runs.ts';

/** How many of each request's last calls stay, and how many of the first charges. */
const keptMax = 4;

/** The middle of each request's calls, among those that settled before the happening at index `handedOver`. */
export function foldedCalls({ runs, ledger }: History, handedOver: number): Set<Call> {
  const charges = ledger.slice(0, keptMax);
  const middles = runs.flatMap(({ calls }) =>
    calls.filter(({ settledIn }) => settledIn >= 0 && settledIn < handedOver).slice(callsTold, -keptMax),
  );
  return new Set(middles.filter((call) => !charges.includes(call)));
}
