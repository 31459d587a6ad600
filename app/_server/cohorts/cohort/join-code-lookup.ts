/**
 * Shows which cohort a join code opens, before the user joins. A look-up counts as a try, or it could be used to guess
 * codes.
 */
import { readJoinCode } from '#domain/cohort/join-code.ts';
import { database } from '#server/database.ts';
import type { Refused } from '#server/refusal.ts';
import { overLimit } from '#server/requests/limit/over-limit.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { mayJoin } from './policy.ts';

export type Joinable =
  | { kind: 'open'; code: string; name: string; instructors: string[] }
  /** The actor is already in that cohort. */
  | { kind: 'member'; name: string; message: string }
  | Refused;

/** Returns the cohort that this code would let the actor join. Counts as a try. */
export async function lookUpJoinCode(actor: Actor, typed: string): Promise<Joinable> {
  const refusal = await overLimit('joining', actor.id);
  if (refusal !== null) return refusal;
  const code = readJoinCode(typed);
  const cohort =
    code &&
    (await database().cohort.findUnique({
      where: { joinCode: code },
      include: {
        memberships: { where: { leftAt: null }, include: { account: true }, orderBy: { joinedAt: 'asc' } },
      },
    }));
  const role = (cohort && cohort.memberships.find(({ accountId }) => accountId === actor.id)?.role) || null;
  const decision = mayJoin(cohort ? { archived: cohort.archivedAt !== null } : null, role);
  if (decision.kind === 'denied') {
    const { message } = decision;
    const isMember = cohort && cohort.archivedAt === null && role !== null;
    return isMember ? { kind: 'member', name: cohort.name, message } : { kind: 'refused', message };
  }
  const { joinCode, name, memberships } = cohort as Exclude<typeof cohort, '' | null>;
  const instructors = memberships
    .filter(({ role, account }) => role === 'instructor' && account.removedAt === null)
    .map(({ account }) => account.name);
  return { kind: 'open', code: joinCode, name, instructors };
}
