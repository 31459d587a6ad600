/** Compares what the service held before and after a call, for changes that its client had no right to make. */
import { outsider } from '#grader/sim/service/service.ts';
import type { Holdings } from '../../world/coordination.ts';
import type { Trespass } from './book-entries.ts';

/** Whether nothing has changed, except perhaps how long the client's own holds last. */
export function onlyRenews(before: Holdings, after: Holdings, client: number): boolean {
  if (before.holds.length !== after.holds.length || before.claims.length !== after.claims.length) return false;
  for (let index = 0; index < after.holds.length; index++) {
    const { id, owner, renewedAt } = before.holds[index]!;
    const hold = after.holds[index]!;
    if (hold.id !== id || (owner !== client && hold.renewedAt !== renewedAt)) return false;
  }
  if (before.claims === after.claims) return true;
  return before.claims.every(
    ({ name, revision }, index) => after.claims[index]!.revision === revision && after.claims[index]!.name === name,
  );
}

export function trespassIn(before: Holdings, after: Holdings, client: number): Trespass | undefined {
  for (const { id, owner, renewedAt } of before.holds) {
    if (owner === client) continue;
    const now = after.holds.find((hold) => hold.id === id);
    if (now?.renewedAt !== renewedAt) return { action: now ? 'renewed' : 'ended', name: undefined, owner };
  }
  for (const { name, maker, revision } of before.claims) {
    if (maker === client) continue;
    const now = after.claims.find((claim) => claim.name === name);
    if (now?.revision !== revision) return { action: now ? 'overwrote' : 'deleted', name, owner: maker };
  }
  for (const { name, maker, hold, inElection } of after.claims) {
    if (maker !== client) continue;
    if (!inElection) return { action: 'strayed', name, owner: outsider };
    const owner = after.holds.find(({ id }) => id === hold)?.owner ?? client;
    if (owner !== client) return { action: 'borrowed', name, owner };
  }
  return undefined;
}
