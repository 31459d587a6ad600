/** Starts a learner's sitting of an exam, or a manager's trial of it. Two concurrent starts create one attempt. */
import type { ExamStarted } from '#contract/exam/start.ts';
import { z } from 'zod';
import { findAssignment } from '#content/course/course.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { fieldLengthMax } from '#contract/site/form-state.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { mayBeginKata } from '#domain/kata/policy.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { holdCohort } from '#server/cohorts/cohort/hold-cohort.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { lockNewest, takeExamTurn } from '#domain/work/attempt/open.ts';
import { mayUseLanguage } from '../attempt/policy.ts';
import { begunPath, mayStartIn, type StartPosted } from '../attempt/start.ts';
import { startLanguages } from './offer.ts';
import { isSameTrial, openExam } from './open-exam.ts';
import { roomCodeRefusal } from './room-code.ts';
import { readAdmission } from './admission.ts';
import { listMemberships } from '#domain/work/access/own-courses.ts';
import { asViewer } from '#server/readers.ts';

const examStartSchema = z.object({
  cohort: z.uuid().toLowerCase(),
  /** The exam's. Its id would tell a learner the kata. */
  title: z.string().max(200),
  code: z.string().max(fieldLengthMax).default(''),
  /** It binds the learner to nothing, but no clock starts in a language that the exam would refuse. */
  language: languageSchema.optional(),
});
export type ExamRequest = z.input<typeof examStartSchema>;
type ExamStart = z.output<typeof examStartSchema>;

type Outcome = { kind: 'started' | 'already-open'; attempt: Attempt } | { kind: 'elsewhere' } | Refused;

/** A sitting belongs to the actor's session, so a learner must come with one. */
export const startExam = (actor: Caller, given: unknown): Promise<ExamStarted> =>
  answerJson(
    {
      schema: examStartSchema,
      invalid: 'Invalid request to start an exam.',
      may: (actor, { language }) => mayStartIn(actor, language),
      limit: 'examStarts',
      act: startNow,
    },
    actor,
    given,
  );

async function startNow(actor: Actor, input: ExamStart): Promise<ExamStarted> {
  const outcome = await holdCohort<Outcome>(input.cohort, 'course', async (transaction, isOpen) =>
    isOpen ? startOrResume(transaction, actor, input) : refused(missing.cohort),
  );
  if (!('attempt' in outcome)) return outcome;
  const { id, kata } = outcome.attempt;
  return { kind: outcome.kind, attempt: { id, kata } };
}

async function startOrResume(transaction: Prisma.TransactionClient, actor: Actor, input: ExamStart): Promise<Outcome> {
  const running = await takeExamTurn(transaction, actor.id);
  if (running !== null) return resume(transaction, actor, running, input);
  const memberships = await listMemberships(asViewer(actor, transaction));
  const starting = { actor, memberships, cohort: input.cohort, title: input.title, at: now() };
  const admission = await readAdmission(transaction, starting);
  if (admission.kind === 'refused') return admission;

  const { assignment } = admission;
  const begins = mayBeginKata(assignment.definition);
  if (begins.kind === 'denied') return refused(begins.message);
  const languages = startLanguages(assignment, assignment.examNamed || (admission.sitting ?? 1) > 1);
  const decision = input.language && mayUseLanguage(languages, input.language);
  if (decision?.kind === 'denied') return refused(decision.message);
  const refusal = await roomCodeRefusal(transaction, { ...input, accountId: actor.id, assignment: assignment.id });
  if (refusal !== null) return refusal;

  const newest = await lockNewest(transaction, actor.id, assignment.kata);
  if (newest !== null && isSameTrial(newest, starting, admission)) return { kind: 'already-open', attempt: newest };
  return { kind: 'started', attempt: await openExam(transaction, starting, admission, newest) };
}

async function resume(
  transaction: Prisma.TransactionClient,
  { sessionId }: Actor,
  running: Attempt,
  { cohort, title }: ExamStart,
): Promise<Outcome> {
  const course = running.examCohortId === cohort ? await readCourse(transaction, cohort) : null;
  if ((course && findAssignment(course, running.assignment!))?.title !== title)
    return refused('You’re already sitting another exam. Finish it before you start this one.');
  return running.sessionId === sessionId ? { kind: 'already-open', attempt: running } : { kind: 'elsewhere' };
}

/** `data` holds `cohort`, `title`, any room `code`, and the `language` that the page should open in. */
export async function startExamByForm(actor: Caller, data: FormData): Promise<StartPosted> {
  const given = Object.fromEntries(['cohort', 'title', 'code'].map((name) => [name, data.get(name) ?? undefined]));
  const language = languageSchema.safeParse(data.get('language')).data;
  const answer = await startExam(actor, { ...given, language });
  if (answer.kind === 'refused') return answer;
  return {
    kind: 'open',
    path: answer.kind === 'elsewhere' ? '/exam' : begunPath({ ...answer.attempt, incident: null }, language),
  };
}
