/** Finds the cohort that a join code opens. */
import { readJoinCode } from '#domain/cohort/join-code.ts';
import { comeFrom, readOnlyWayIn } from '#domain/platform/ways-in.ts';
import { database } from '#server/database.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { overLimit } from '#server/requests/limit/over-limit.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { mayJoin } from './policy.ts';
import { listInstructors, roleIn } from './roles.ts';

type Joinable<Open> =
  | ({ kind: 'open'; code: string; name: string } & Open)
  /** The actor is already in that cohort. */
  | { kind: 'member'; name: string; message: string }
  | Refused;

/** An archived cohort's code gets the same answer as a wrong one. The caller must have counted the try. */
export async function findJoinable(actor: Actor, typed: string): Promise<Joinable<{ id: string }>> {
  const code = readJoinCode(typed);
  const cohort = code && (await database().cohort.findUnique({ where: { joinCode: code, archivedAt: null } }));
  if (!cohort) return refused('This join code isn’t valid. Check it with your instructor.');
  const { id, name } = cohort;
  const decision = mayJoin(await roleIn(id, actor.id));
  if (decision.kind === 'denied') return { kind: 'member', name, message: decision.message };
  const platform = await readOnlyWayIn(database(), id);
  if (platform !== null) return refused(comeFrom(platform));
  return { kind: 'open', code: cohort.joinCode, name, id };
}

/** Shows the cohort before the user joins. A look-up counts as a try, or it could be used to guess codes. */
export async function lookUpJoinCode(actor: Actor, typed: string): Promise<Joinable<{ instructors: string[] }>> {
  const found = (await overLimit('joining', actor.id)) ?? (await findJoinable(actor, typed));
  if (found.kind !== 'open') return found;
  const { id, ...open } = found;
  return { ...open, instructors: await listInstructors(id) };
}
