/** Starts a learner's sitting of an exam, or a manager's trial of it. Two concurrent starts create one attempt. */
import { z } from 'zod';
import { findKata } from '#content/catalogue.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { fieldLengthMax } from '#contract/site/form-state.ts';
import { examLanguages } from '#domain/attempt/exam-languages.ts';
import { now } from '#domain/clock.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { holdCohort } from '#server/cohorts/cohort/hold-cohort.ts';
import { readMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { attemptDetail } from '../attempt/detail.ts';
import { lockNewest, takeExamTurn } from '../attempt/open.ts';
import { mayUseLanguage } from '../attempt/policy.ts';
import { begunPath, mayStartIn, type Started, type StartPosted } from '../attempt/start.ts';
import { isSameTrial, openExam } from './open-exam.ts';
import { limitingGuesses, roomCodeRefusal } from './room-code.ts';
import { readTerms } from './terms.ts';

const examStartSchema = z.object({
  cohort: z.uuid().toLowerCase(),
  kata: z.string().max(100),
  code: z.string().max(fieldLengthMax).default(''),
  /** It binds the learner to nothing, but no clock starts in a language that the exam would refuse. */
  language: languageSchema.optional(),
});
export type ExamRequest = z.input<typeof examStartSchema>;
type ExamStart = z.output<typeof examStartSchema>;

/** The exam is running in another session. */
type Elsewhere = { kind: 'elsewhere' };
export type ExamStarted = Started | Elsewhere;
type Outcome = { kind: 'started' | 'already-open'; attempt: Attempt } | Elsewhere | Refused;

/** A sitting belongs to the actor's session, so a learner must come with one. */
export const startExam = (actor: Caller, given: unknown): Promise<ExamStarted> =>
  answerJson(
    {
      schema: examStartSchema,
      invalid: 'Invalid request to start an exam.',
      find: { subject: (_actor, { kata }) => findKata(kata), orSay: missing.kata },
      may: (actor, { language }) => mayStartIn(actor, language),
      limit: 'attempts',
      act: startNow,
    },
    actor,
    given,
  );

async function startNow(actor: Actor, input: ExamStart, kata: Kata): Promise<ExamStarted> {
  const open = (): Promise<Outcome> =>
    holdCohort(input.cohort, 'course', async (transaction, isOpen) =>
      isOpen ? startOrResume(transaction, actor, input, kata) : refused(missing.cohort),
    );
  const outcome = await (input.code === '' ? open() : limitingGuesses(actor.id, open));
  return 'attempt' in outcome ? { kind: outcome.kind, attempt: await attemptDetail(outcome.attempt) } : outcome;
}

async function startOrResume(
  transaction: Prisma.TransactionClient,
  actor: Actor,
  input: ExamStart,
  kata: Kata,
): Promise<Outcome> {
  const running = await takeExamTurn(transaction, actor.id);
  if (running !== null) return resume(actor, running, input);
  const newest = await lockNewest(transaction, actor.id, kata.slug);
  const memberships = await readMemberships(transaction, actor.id);
  const starting = { actor, memberships, cohort: input.cohort, kata, at: now() };
  const terms = await readTerms(transaction, starting);
  if (terms.kind === 'refused') return terms;
  const decision = input.language && mayUseLanguage(examLanguages(kata, terms.languages), input.language);
  if (decision?.kind === 'denied') return refused(decision.message);
  const refusal = await roomCodeRefusal(transaction, input);
  if (refusal !== null) return refusal;
  if (newest !== null && isSameTrial(newest, starting, terms)) return { kind: 'already-open', attempt: newest };
  return { kind: 'started', attempt: await openExam(transaction, starting, terms, newest) };
}

function resume({ sessionId }: Actor, running: Attempt, { cohort, kata }: ExamStart): Outcome {
  if (running.examCohortId !== cohort || running.kata !== kata)
    return refused('You’re already sitting another exam. Finish it before you start this one.');
  return running.sessionId === sessionId ? { kind: 'already-open', attempt: running } : { kind: 'elsewhere' };
}

/** `data` holds `cohort`, `kata`, any room `code`, and the `language` that the page should open in. */
export async function startExamByForm(actor: Caller, data: FormData): Promise<StartPosted> {
  const given = Object.fromEntries(['cohort', 'kata', 'code'].map((name) => [name, data.get(name) ?? undefined]));
  const language = languageSchema.safeParse(data.get('language')).data;
  const answer = await startExam(actor, { ...given, language });
  if (answer.kind === 'refused') return answer;
  return { kind: 'open', path: answer.kind === 'elsewhere' ? '/exam' : begunPath(answer.attempt, language) };
}
