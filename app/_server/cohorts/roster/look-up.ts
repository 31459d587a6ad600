/** Shows what an invitation link opens, before the user joins. */
import { readJoinCode } from '#domain/cohort/join-code.ts';
import { personalLength } from '#domain/cohort/typed-code.ts';
import { readOnlyWayIn } from '#domain/platform/ways-in.ts';
import { database } from '#server/database.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { overLimit } from '#server/requests/limit/over-limit.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listInstructors } from '../cohort/roles.ts';
import { mayAccept, unknownLink } from './policy.ts';
import { readComer } from './queries.ts';

export type OpenedLink = { kind: 'open'; cohort: string; instructors: string[]; name: string; email: string } | Refused;

/** Invalid links count against the rate limit for the network `address`. */
export async function lookUpInvitation(typed: string, actor: Actor | null, address: string): Promise<OpenedLink> {
  const tooMany = await overLimit('invitationsByAddress', address);
  if (tooMany !== null) return tooMany;
  const code = readJoinCode(typed, personalLength);
  const invitation = code && (await database().invitation.findUnique({ where: { code }, include: { cohort: true } }));
  if (!invitation) return unknownLink;
  await limits.invitationsByAddress.giveBack(address);
  const { cohort, name, email, accountId } = invitation;
  const onlyWayIn = await readOnlyWayIn(database(), cohort.id);
  const link = { used: accountId !== null, archived: cohort.archivedAt !== null, onlyWayIn };
  const decision = mayAccept(link, await readComer(cohort.id, actor?.id));
  if (decision.kind === 'denied') return refused(decision.message);
  return { kind: 'open', cohort: cohort.name, instructors: await listInstructors(cohort.id), name, email };
}
