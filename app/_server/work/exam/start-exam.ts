/** Starts a learner's sitting of an exam, or a manager's trial of it. Two concurrent starts create one attempt. */
import { z } from 'zod';
import { findAssignment } from '#content/course/course.ts';
import { isExempt } from '#content/course/enrolment.ts';
import { examDeadlineMs } from '#content/course/exam-deadline.ts';
import type { ExamStarted } from '#contract/exam/start.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { fieldLengthMax } from '#contract/site/form-state.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { mayBeginKata } from '#domain/kata/policy.ts';
import { mayPractise, zonedWords } from '#domain/work/access/kata-locks.ts';
import { isKnown, listMemberships, ownCourses, ownExams, type OwnMembership } from '#domain/work/access/own-courses.ts';
import { takeExamTurn } from '#domain/work/attempt/open.ts';
import { openExam, type Admission, type Starting } from '#domain/work/exam/start.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { holdCohort } from '#server/cohorts/cohort/hold-cohort.ts';
import { mayManageCohort } from '#server/cohorts/cohort/policy.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { json, turnAwayAsJson } from '#server/requests/request/answers.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import { isSameOrigin } from '#server/requests/request/same-origin.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { callerOf, isActor, type Caller } from '#server/requests/session/caller.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { mayUseLanguage } from '../attempt/policy.ts';
import { begunPath, mayStartIn, type StartPosted } from '../attempt/requests.ts';
import { startLanguages } from './offer.ts';
import { roomCodeRefusal } from './room-code.ts';
import { selectWhyWaiting } from './why-waiting.ts';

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
  const starting = { actor, memberships, cohort: input.cohort, at: now() };
  const admission = await readAdmission(transaction, starting, input.title);
  if (admission.kind === 'refused') return admission;

  const { assignment } = admission;
  const begins = mayBeginKata(assignment.definition);
  if (begins.kind === 'denied') return refused(begins.message);
  const languages = startLanguages(assignment, admission.isKnown);
  const decision = input.language && mayUseLanguage(languages, input.language);
  if (decision?.kind === 'denied') return refused(decision.message);
  const refusal = await roomCodeRefusal(transaction, { ...input, accountId: actor.id, assignment: assignment.id });
  return refusal ?? openExam(transaction, starting, admission);
}

const noExam = refused('This cohort has no such exam. Reload the page.');

/** `isKnown`: the start page has named the kata. */
type Admitted = Admission & { isKnown: boolean };

/** An operator who learns in the cohort sits the exam like any other learner. */
async function readAdmission(
  transaction: Prisma.TransactionClient,
  { actor, memberships, cohort, at }: Starting & { actor: Actor },
  title: string,
): Promise<Admitted | Refused> {
  const membership = memberships.find(({ id }) => id === cohort);
  if (membership?.role === 'learner') {
    const admission = admitLearner(membership, title, at.getTime());
    if (admission.kind === 'refused') return admission;
    const whyWaiting = await selectWhyWaiting(transaction, actor.id, membership, admission.assignment.id);
    return whyWaiting === null ? admission : refused(whyWaiting);
  }
  if (mayManageCohort(actor, membership?.role ?? null).kind === 'denied') return refused(missing.cohort);

  const { assignments } = await readCourse(transaction, cohort);
  const assignment = assignments.find((one) => one.supervised && one.title === title);
  if (assignment === undefined) return noExam;
  // They may be a learner elsewhere, and a trial is practice.
  const decision = mayPractise(ownCourses(memberships), assignment.kata, at.getTime());
  if (decision.kind === 'denied') return refused(decision.message);
  const deadlineMs = at.getTime() + assignment.examMinutes! * minuteMs;
  return { kind: 'admitted', assignment, sitting: null, deadlineMs, closesMs: Infinity, isKnown: assignment.examNamed };
}

function admitLearner(membership: OwnMembership, title: string, nowMs: number): Admitted | Refused {
  const exam = ownExams(ownCourses([membership], nowMs), nowMs).find(({ assignment }) => assignment.title === title);
  if (exam === undefined) return noExam;
  const { zone, enrolment } = exam.course;
  if (isExempt(exam.assignment.id, enrolment)) return refused('Your instructor has exempted you from this exam.');
  switch (exam.state.kind) {
    case 'due':
      return {
        kind: 'admitted',
        assignment: exam.assignment,
        sitting: exam.state.number,
        deadlineMs: examDeadlineMs(exam, nowMs),
        closesMs: exam.closesMs,
        isKnown: isKnown(exam),
      };
    case 'upcoming':
      return refused(`This exam doesn’t open until ${zonedWords(exam.opensMs, zone, nowMs)}.`);
    case 'missed':
      return refused('This exam has closed. If you missed it, ask your instructor for another window.');
    case 'running':
    case 'sat':
      return refused('You’ve already sat this exam. Only your instructor can allow a resit.');
  }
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

/** Answers POST /api/exam/start with an `ExamStarted`. */
export async function answerExamStart(session: Session | null, request: HotRequest): Promise<Response> {
  if (!isSameOrigin(request)) return json(403, refused('An exam can only be started from this site.'));
  const given: unknown = await request.json().catch(() => undefined);
  // A second click, or a second browser, must be led to the exam that has just begun, so any session may ask.
  const caller = await callerOf(session, 'open');
  return isActor(caller) ? json(200, await startExam(caller, given)) : turnAwayAsJson(caller);
}
