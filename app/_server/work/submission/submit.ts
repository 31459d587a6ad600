/** Decides whether a submission or a run is accepted. place-job.ts then finds its attempt. */
import { z } from 'zod';
import type { Kata } from '#content/kata-definition/kata.ts';
import { unsavedMsSchema } from '#contract/attempt/draft.ts';
import type { Job } from '#contract/job/queue.ts';
import type { SubmitAnswer } from '#contract/job/submit.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { languageTraits, languageSchema } from '#contract/language/languages.ts';
import { encodeText } from '#contract/text/codec.ts';
import { replayChoiceSchema } from '#contract/verdict/replay.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { nearWindows } from '#domain/work/access/read-hidings.ts';
import { sessionHolds } from '#domain/work/access/session.ts';
import { attemptLock } from '#domain/work/attempt/open.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { waitingFor } from '#server/lock-waiters.ts';
import { refused, missing } from '#server/refusal.ts';
import { countingTry } from '#server/requests/limit/limiter.ts';
import { runsLimit } from '#server/requests/limit/limits.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { callerOf, type Caller } from '#server/requests/session/caller.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { placeJob } from './place-job.ts';
import { maySubmit } from './policy.ts';
import { selectOptionalReplayOrder } from './replay-order.ts';
import { openAttemptFor, writeJob, type NewJob, type Work } from './write-job.ts';

const jobRequestSchema = z.object({
  kata: z.string().max(100),
  language: languageSchema,
  source: z.string(),
  /**
   * The attempt that the page thinks is open. If it has ended and practice is open, the work goes into the practice
   * attempt, unless it was meant for an exam.
   */
  attempt: z.uuid().optional(),
  unsavedMs: unsavedMsSchema,
  /** Makes a run play this counterexample instead of the visible scenario. A submission ignores it. */
  replay: replayChoiceSchema.optional(),
});
export type JobRequest = z.input<typeof jobRequestSchema>;
type Solution = z.output<typeof jobRequestSchema>;

/**
 * Queues `given`, which may be anything, as the actor's submission or run. The deadline applies to `createdAt`, the
 * moment the request arrived.
 */
export function submitJob(
  kind: Job['kind'],
  actor: Caller,
  given: unknown,
  createdAt: Date = now(),
): Promise<SubmitAnswer> {
  return answerJson(
    {
      schema: jobRequestSchema,
      invalid: 'Invalid submission.',
      find: { subject: (actor, { kata }) => selectKata(actor, kata), orSay: missing.kata },
      may: (_actor, input, kata) => maySubmitSource(kata, input),
      limit: kind === 'submission' ? 'submissions' : 'runs',
      act: (actor, input, kata) => createJob(actor, input, { kind, kata, createdAt }),
    },
    actor,
    given,
  );
}

/** `submitJob` for the owner of a session, which may have ended. */
export async function submitJobFrom(
  session: Session,
  kind: Job['kind'],
  given: unknown,
  createdAt: Date,
): Promise<SubmitAnswer> {
  const accepted = kind === 'run' ? await quickRun(session, given, createdAt) : null;
  return accepted ?? submitJob(kind, await callerOf(session, 'seated'), given, createdAt);
}

/**
 * The usual run, in one statement that also checks the session and the limit. It refuses nothing: after null,
 * `submitJob` decides, as it does for every run in or near an exam, or on an own kata.
 */
async function quickRun(session: Session, given: unknown, createdAt: Date): Promise<SubmitAnswer | null> {
  const { accountId } = session;
  const input = jobRequestSchema.safeParse(given).data;
  if (input === undefined || input.replay) return null;
  const kata = publicKatas.find(input.kata);
  if (kata === undefined || maySubmitSource(kata, input).kind === 'denied') return null;
  const { language, source } = input;
  const run = { kind: 'run', accountId, kata: kata.slug, language, source, createdAt } as const;
  const counting = countingTry(runsLimit, accountId, Prisma.sql`attempt`);
  const isUsual = Prisma.sql`${sessionHolds(session)} and ${nearWindows(accountId)} is null`;
  const may = languageTraits[language].optional
    ? Prisma.sql`${isUsual} and exists (select from "AddedLanguage" where language = ${language})`
    : isUsual;
  const attempt = openAttemptFor(run, input.attempt, may);
  return waitingFor(attemptLock(accountId, input.attempt), () => writeJob(database(), run, attempt, counting));
}

function maySubmitSource(kata: Kata, { language, source }: Solution): Decision {
  const decision = maySubmit(kata, language);
  if (decision.kind === 'denied') return decision;
  if (encodeText(source).byteLength <= sourceLimitBytes) return allowed;
  // The judge would only reject it, and we would store it for ever.
  return denied(
    `Your code is over the ${sourceLimitBytes / 1024} KiB limit and wasn’t submitted. It’s still in the editor.`,
  );
}

async function createJob(
  actor: Actor,
  { language, source, attempt: believed, unsavedMs, replay }: Solution,
  { kind, kata, createdAt }: { kind: Job['kind']; kata: Kata; createdAt: Date },
): Promise<SubmitAnswer> {
  const order = kind === 'run' && replay ? await selectOptionalReplayOrder(actor, kata.slug, replay) : undefined;
  if (order === null) return refused('That counterexample isn’t available. Submit your code to get a new one.');
  const work: Work = { accountId: actor.id, kata: kata.slug, language, source, createdAt };
  const job: NewJob = kind === 'run' ? { ...work, kind, order } : { ...work, kind, unsavedMs };
  return placeJob(actor, kata, job, believed);
}
