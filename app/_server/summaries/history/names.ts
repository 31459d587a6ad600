/** Just enough about an attempt for a page's title, under the same rules as the page. */
import { visibilityOfAttempt, type Visibility } from '#domain/work/access/visibility.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export type AttemptSubject =
  /** `learner`: null for the actor's own attempt. */
  | { kind: 'shown'; kata: string; incident: string | null; number: number; learner: string | null }
  | Exclude<Visibility<unknown>, { kind: 'shown' }>;

/** Names an attempt for a page title, or says that it is hidden or unknown to this actor. */
export async function selectAttemptSubject(actor: Actor, id: string): Promise<AttemptSubject> {
  const visibility = await visibilityOfAttempt(asViewer(actor), id);
  if (visibility.kind !== 'shown') return visibility;
  const { kata, incident, number } = visibility.work;
  return { kind: 'shown', kata, incident, number, learner: visibility.learner?.name ?? null };
}
