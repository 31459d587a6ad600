/** The kit's small checks. */
import type { Json, Moment, Rule } from '../../kit.d.ts';
import { type Ended, endingKey } from './history.ts';
import { callOf, operationOf, say } from './say.ts';
import { keyText } from './values.ts';

export const answered: Rule = ({ requests, faultsEndedAt, [endingKey]: ending }: Ended) => {
  if (!ending) throw new TypeError('`answered` belongs in `eventually`');
  const { answering, settleMs } = ending;
  for (const request of requests) {
    if (!answering.includes(request.operation) || request.cancelled) continue;
    const { node, at, reply } = request;
    if (reply && reply.at <= Math.max(at, faultsEndedAt) + settleMs) continue;
    const asked = say`Node ${node} got ${callOf(operationOf(request))} ${request}`;
    return reply ? say`${asked}, but answered too late, ${reply}.` : say`${asked}, but did not answer.`;
  }
  return undefined;
};

export function findRepeat<Item extends Moment>(
  events: readonly Item[],
  keyOf: (event: Item) => Json,
): { first: Item; again: Item } | undefined {
  const firsts = new Map<string, Item>();
  for (const again of events) {
    const key = keyText(keyOf(again));
    const first = firsts.get(key);
    if (first) return { first, again };
    firsts.set(key, again);
  }
  return undefined;
}
