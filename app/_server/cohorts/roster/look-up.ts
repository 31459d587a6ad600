/** Shows what an invitation link opens, before the user joins. */
import { readJoinCode } from '#domain/cohort/join-code.ts';
import { personalLength } from '#domain/cohort/typed-code.ts';
import { database } from '#server/database.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { overLimit } from '#server/requests/limit/over-limit.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { mayAccept } from './policy.ts';
import { holdsRow } from './queries.ts';

export type OpenedLink = { kind: 'open'; cohort: string; instructors: string[]; name: string; email: string } | Refused;

/** Invalid links count against the rate limit for the network `address`. */
export async function lookUpInvitation(typed: string, actor: Actor | null, address: string): Promise<OpenedLink> {
  const tooMany = await overLimit('invitationsByAddress', address);
  if (tooMany !== null) return tooMany;
  const code = readJoinCode(typed, personalLength);
  const invitation =
    code === null
      ? null
      : await database().invitation.findUnique({
          where: { code },
          include: {
            cohort: {
              include: {
                memberships: { where: { leftAt: null }, include: { account: true }, orderBy: { joinedAt: 'asc' } },
              },
            },
          },
        });
  if (invitation !== null) await limits.invitationsByAddress.giveBack(address);
  const members = invitation?.cohort.memberships ?? [];
  const decision = mayAccept(
    invitation && { used: invitation.accountId !== null, archived: invitation.cohort.archivedAt !== null },
    members.find(({ accountId }) => accountId === actor?.id)?.role ?? null,
    invitation !== null && actor !== null && (await holdsRow(invitation.cohortId, actor.id)),
  );
  if (decision.kind === 'denied') return refused(decision.message);
  const { cohort, name, email } = invitation!;
  const instructors = members
    .filter(({ role, account }) => role === 'instructor' && account.removedAt === null)
    .map(({ account }) => account.name);
  return { kind: 'open', cohort: cohort.name, instructors, name, email };
}
