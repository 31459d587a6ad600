/** What one step of the service did to the holds and claims. A renewal is no change. */
import type { Claim, Hold, Holdings } from './coordination.ts';

export type Change = { kind: 'began' | 'ended'; hold: Hold } | { kind: 'made' | 'rewrote' | 'removed'; claim: Claim };

export function changesBetween(before: Holdings, after: Holdings): Change[] {
  const changes: Change[] = [];
  for (const hold of after.holds)
    if (!before.holds.some(({ id }) => id === hold.id)) changes.push({ kind: 'began', hold });
  for (const hold of before.holds)
    if (!after.holds.some(({ id }) => id === hold.id)) changes.push({ kind: 'ended', hold });
  for (const claim of after.claims) {
    const earlier = before.claims.find(({ name }) => name === claim.name);
    if (earlier?.revision !== claim.revision) changes.push({ kind: earlier ? 'rewrote' : 'made', claim });
  }
  for (const claim of before.claims)
    if (!after.claims.some(({ name }) => name === claim.name)) changes.push({ kind: 'removed', claim });
  return changes;
}
