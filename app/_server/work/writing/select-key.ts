/** A text's key, and how its claims fare against it. `maySeeKey` (policy.ts) says who may see one. */
import { closesKey } from '#content/course/incident-choice.ts';
import { countClaims, meetsBar, type ClaimCount } from '#content/katas/outage-postmortem/claims.ts';
import { isAddedIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import type { Rubric } from '#content/prose/rubric.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import type { WritingText } from '#domain/writing/texts.ts';
import type { Writing } from '#prisma/generated/client.ts';
import { selectOptionalOwnKey } from '#server/cohorts/incident/own.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';

type Subject = Pick<Writing, 'kind' | 'kata' | 'incident'>;

/** Whether one of these cohorts keeps the key from its learners until an acceptance. */
export async function isKeyClosed({ kata, incident }: Subject, cohortIds: readonly string[]): Promise<boolean> {
  if (incident === null) return cohortIds.length > 0;
  const courses = await Promise.all(cohortIds.map((id) => readCourse(database(), id)));
  return courses.some((course) => closesKey(course, kata, incident));
}

interface Reach {
  /** An instructor has accepted the text. A learner could otherwise leave, accept their own text and rejoin. */
  earned: boolean;
  closed: boolean;
}

/** Adds the key to an own incident, unless the actor is outside its cohort. Its model answer must always be earned. */
export async function selectRubric(actor: Actor, subject: Subject, { earned, closed }: Reach): Promise<Rubric> {
  const rubric = rubricOf(subject);
  const whole = await selectOptionalOwnKey(actor, subject.incident, { earned });
  if (whole || closed) return { ...rubric, ...whole };
  const open = await selectOptionalOwnKey(actor, subject.incident, { earned: true });
  return open ? { ...rubric, keys: open.keys } : rubric;
}

export interface WrittenClaims extends ClaimCount {
  /** Its writer cannot accept this version. Only a listed incident has such a bar. */
  tooFew: boolean;
}

/** Null without a key, and for a text without claims, such as an earlier version's. */
export function countWrittenClaims(text: WritingText, rubric: Rubric | null): WrittenClaims | null {
  if (text.kind !== 'analysis' || text.analysis.claims === undefined || !rubric?.keys) return null;
  const count = countClaims(text.analysis.claims, rubric.keys);
  return { ...count, tooFew: !meetsBar(count) && !isAddedIncident(text.analysis.incident) };
}
