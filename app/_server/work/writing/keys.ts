/** A text's key: whole for a submitted text, or one answered question at a time as feedback in practice. */
import { z } from 'zod';
import { keyTerms, type KeySubject } from '#content/course/keys.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { isPersonalIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import { analysisSchema, isAnswered, type Analysis } from '#content/katas/outage-postmortem/structure.ts';
import type { QuestionKey } from '#content/prose/claim-verdicts.ts';
import type { Rubric } from '#content/prose/rubric.ts';
import { ownCourses } from '#domain/work/access/own-courses.ts';
import { selectOwnAttempt } from '#domain/work/attempt/own-attempts.ts';
import { noteKeyShown, selectOwnKeySeenAt } from '#domain/work/writing/seen-keys.ts';
import { selectIncidentReviews } from '#domain/work/writing/versions.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { selectOptionalOwnKey } from '#server/cohorts/incident/own.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { readCourses, selectKeyLock, waitFor, type KeyWait } from './key-lock.ts';

interface Reach {
  /**
   * An instructor has accepted the text, or its homework has closed. A learner could otherwise leave, accept their own
   * text and rejoin.
   */
  earned: boolean;
  closed: boolean;
}

/**
 * Adds the key to an own incident, unless the actor is outside its cohort. Its model answer must always be earned.
 * `maySeeKey` (policy.ts) says who may see a key.
 */
export async function selectRubric(actor: Actor, subject: KeySubject, { earned, closed }: Reach): Promise<Rubric> {
  const rubric = rubricOf(subject);
  const whole = await selectOptionalOwnKey(actor, subject.incident, { earned });
  if (whole || closed) return { ...rubric, ...whole };
  const open = await selectOptionalOwnKey(actor, subject.incident, { earned: true });
  return open ? { ...rubric, keys: open.keys } : rubric;
}

type PracticeKey =
  | { kind: 'open'; keys: readonly QuestionKey[] }
  | { kind: 'closed'; wait: KeyWait }
  | { kind: 'none' };

/** A cohort that the learner has left still closes the key, if it has an analysis of theirs to review. */
async function selectPracticeKey(
  actor: Actor,
  kata: string,
  incident: string,
): Promise<PracticeKey & { forfeitsIn: string[] }> {
  if (isPersonalIncident(incident)) return { kind: 'none', forfeitsIn: [] };
  const subject = { kind: 'analysis', kata, incident } as const;
  const [{ cohortIds, isAccepted }, { keys }] = await Promise.all([
    selectIncidentReviews(asViewer(actor), kata, incident),
    selectRubric(actor, subject, { earned: false, closed: false }),
  ]);
  const { forfeitsIn, ...lock } = await selectKeyLock(subject, await readCourses(cohortIds));
  const wait = waitFor(lock, isAccepted);
  if (wait !== null) return { kind: 'closed', wait, forfeitsIn };
  return keys === undefined ? { kind: 'none', forfeitsIn } : { kind: 'open', keys, forfeitsIn };
}

export interface Feedback {
  /** Whether practice on this incident shows its key. */
  kind: PracticeKey['kind'];
  /** By question: what the open practice shows without being asked again. */
  shown: readonly (QuestionKey | null)[];
  /** Set while the key is closed. */
  wait: KeyWait | null;
  /** The ids of the cohorts in which a new analysis earns nothing once the learner has seen the key. */
  forfeitsIn: readonly string[];
  isSeen: boolean;
}

/** `open` is the actor's open attempt at the incident, with its saved text. */
export async function selectFeedback(
  actor: Actor,
  { kata, incident }: { kata: string; incident: string },
  open: { id: string; analysis: Analysis } | null,
): Promise<Feedback> {
  const [key, attempt, seenAt] = await Promise.all([
    selectPracticeKey(actor, kata, incident),
    open && selectOwnAttempt(asViewer(actor), open.id),
    selectOwnKeySeenAt(asViewer(actor), { kind: 'analysis', kata, incident }),
  ]);
  const { kind, forfeitsIn } = key;
  const terms = { kind, wait: key.kind === 'closed' ? key.wait : null, forfeitsIn, isSeen: seenAt !== null };
  if (key.kind !== 'open' || !open || attempt?.mode !== 'practice' || attempt.keyShownAt === null)
    return { ...terms, shown: [] };
  const { claims, answers } = open.analysis;
  const shown = key.keys.map((one, index) => (isAnswered(questions[index]!, claims, answers[index]!) ? one : null));
  return { ...terms, shown };
}

/** Whether the actor has seen the key to a kata's argument, so that a new one would earn nothing in one of their courses. */
export async function isArgumentForfeit(actor: Actor, { slug: kata, prose }: Kata): Promise<boolean> {
  if (prose !== 'argument') return false;
  const subject = { kind: prose, kata, incident: null };
  const courses = ownCourses(await listOwnMemberships(actor.id));
  if (!courses.some((course) => keyTerms(course, subject).forfeits)) return false;
  return (await selectOwnKeySeenAt(asViewer(actor), subject)) !== null;
}

const askSchema = z.object({
  attempt: z.uuid(missing.attempt),
  /** From 0. */
  question: z
    .int()
    .min(0)
    .max(questions.length - 1),
  analysis: analysisSchema,
});

export type FeedbackGiven = { kind: 'done'; key: QuestionKey } | Refused;

export const giveFeedback = (caller: Caller, given: unknown): Promise<FeedbackGiven> =>
  answerJson({ schema: askSchema, limit: 'quotations', act: answer }, caller, given);

async function answer(
  actor: Actor,
  { attempt: id, question, analysis }: z.infer<typeof askSchema>,
): Promise<FeedbackGiven> {
  const attempt = await selectOwnAttempt(asViewer(actor), id);
  if (!attempt?.incident) return refused(missing.attempt);
  if (attempt.mode !== 'practice' || attempt.endedAt !== null) return refused('Only an open practice gives feedback.');
  if (!isAnswered(questions[question]!, analysis.claims, analysis.answers[question]!))
    return refused('Choose your claim and argue for it first.');
  const key = await selectPracticeKey(actor, attempt.kata, attempt.incident);
  if (key.kind === 'none') return refused('This incident has no model answers.');
  if (key.kind === 'closed')
    return refused(
      `This incident earns points, so you see its model answers once ${key.wait.closeMs === null ? 'your analysis is accepted' : 'the assignment has closed'}.`,
    );
  await noteKeyShown(asViewer(actor), id);
  return { kind: 'done', key: key.keys[question]! };
}
