/** Reads the key that goes with a text, and what its writer knew of it. `maySeeKey` (policy.ts) says who may see one. */
import { closesKey } from '#content/course/incident-choice.ts';
import { isPersonalIncident, isOwnIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import type { Rubric } from '#content/prose/rubric.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import type { Writing } from '#prisma/generated/client.ts';
import { selectOptionalOwnKey } from '#server/cohorts/incident/select-own.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { seesWriting } from './sees-writing.ts';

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

/**
 * Whether the writer had seen the key when they submitted this text, or has assessed a text on its subject. It gives
 * away no later text that the actor may not see.
 */
export async function hasSeenKey(actor: Actor, writing: Writing): Promise<boolean> {
  const { accountId, kind, kata, incident, createdAt } = writing;
  if (isPersonalIncident(incident)) return false;
  const before = { lt: createdAt };
  const shown = { accountId, kata, incident, keyShownAt: before };
  if (incident !== null && (await database().attempt.count({ where: shown })) > 0) return true;
  const accepted = { selfAssessed: false, outcome: 'accepted', createdAt: before } as const;
  // Assessing an analysis of an own incident shows only the general rubric.
  const some = isOwnIncident(incident) ? accepted : { OR: [accepted, { selfAssessed: true }] };
  const first = await database().writing.findFirst({
    where: { accountId, kind, kata, incident, reviews: { some } },
    orderBy: { createdAt: 'asc' },
    omit: { text: true },
  });
  return first !== null && (first.createdAt <= createdAt || seesWriting(actor, first));
}
