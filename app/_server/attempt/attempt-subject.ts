/** Just enough about an attempt to name it, under the same rules as its pages. */
import type { Actor } from '../session/actor.ts';
import { selectWorkOwner } from '../cohort/sharing.ts';
import { database } from '../database.ts';
import { sightOfAttempt, type Sight } from '../visibility/sight.ts';

export type AttemptSubject =
  /** `learner`: null for the actor's own attempt. */
  | { kind: 'shown'; kata: string; incident: string | null; number: number; learner: string | null }
  | Exclude<Sight, { kind: 'shown' }>;

/** Names an attempt for a page title, or says that it is hidden or unknown to this actor. */
export async function selectAttemptSubject(actor: Actor, id: string): Promise<AttemptSubject> {
  const sight = await sightOfAttempt(actor, id);
  if (sight.kind !== 'shown') return sight;
  const [attempt, owner] = await Promise.all([
    database().attempt.findUniqueOrThrow({ where: { id }, select: { kata: true, incident: true, number: true } }),
    selectWorkOwner(actor, sight.owner),
  ]);
  return { kind: 'shown', ...attempt, learner: owner?.name ?? null };
}
