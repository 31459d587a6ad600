/** Decides whether a submission or a run is accepted, and into which attempt. write-job.ts then queues it. */
import { z } from 'zod';
import { findKata } from '#content/catalogue.ts';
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
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
import { isOffered, notOfferedWords } from '../account/offered-languages.ts';
import { attemptForWork } from '../attempt/open.ts';
import { database } from '../database.ts';
import { countingTry } from '../limit/limiter.ts';
import { runsLimit } from '../limit/limits.ts';
import { quotaRefusal } from '../limit/quota.ts';
import { refused, missing } from '../refusal.ts';
import { answerJson } from '../request/json-action.ts';
import { actorOf, sessionHolds, type Actor } from '../session/actor.ts';
import type { Session } from '../session/session-token.ts';
import { maySubmit } from './policy.ts';
import { selectOptionalReplayOrder } from './replay-order.ts';
import { openAttemptFor, writeJob, type NewJob, type Work } from './write-job.ts';

const jobRequestSchema = z.object({
  kata: z.string().max(100),
  language: languageSchema,
  source: z.string(),
  /**
   * The attempt that the page thinks is open. If it has ended and practice is open, the work goes into the practice
   * attempt.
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
  actor: Actor | null,
  given: unknown,
  createdAt: Date = now(),
): Promise<SubmitAnswer> {
  return answerJson(
    {
      schema: jobRequestSchema,
      invalid: 'Invalid submission.',
      find: { subject: (_actor, { kata }) => findKata(kata), orSay: missing.kata },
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
  return accepted ?? submitJob(kind, await actorOf(session), given, createdAt);
}

/**
 * The usual run, in one statement that also checks the session and the limit. It refuses nothing: after null,
 * `submitJob` decides.
 */
async function quickRun(session: Session, given: unknown, createdAt: Date): Promise<SubmitAnswer | null> {
  const { accountId } = session;
  const input = jobRequestSchema.safeParse(given).data;
  if (input === undefined || input.replay) return null;
  const kata = findKata(input.kata);
  if (kata === undefined || maySubmitSource(kata, input).kind === 'denied') return null;
  const { language, source } = input;
  const run = { kind: 'run', accountId, kata: kata.slug, language, source, createdAt } as const;
  const counting = countingTry(runsLimit, accountId, Prisma.sql`attempt`);
  const may = languageTraits[language].optional
    ? Prisma.sql`${sessionHolds(session)} and exists (select from "AddedLanguage" where language = ${language})`
    : sessionHolds(session);
  return writeJob(database(), run, openAttemptFor(run, input.attempt, may), counting);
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

/** Such work takes the attempt's lock first. Otherwise the deadline could overtake it, and submit the same text. */
const isNearDeadline = ({ deadlineAt }: Attempt, at: Date): boolean =>
  deadlineAt !== null && deadlineAt.getTime() - at.getTime() < 15_000;

async function createJob(
  actor: Actor,
  { language, source, attempt: believed, unsavedMs, replay }: Solution,
  { kind, kata, createdAt }: { kind: Job['kind']; kata: Kata; createdAt: Date },
): Promise<SubmitAnswer> {
  const order = kind === 'run' && replay ? await selectOptionalReplayOrder(actor, kata.slug, replay) : undefined;
  if (order === null) return refused('That counterexample isn’t available. Submit your code to get a new one.');
  const work: Work = { accountId: actor.id, kata: kata.slug, language, source, createdAt };
  const job: NewJob = kind === 'run' ? { ...work, kind, order } : { ...work, kind, unsavedMs };

  // Nearly all work goes into the open attempt that its page knows, which needs no transaction.
  const open = await database().attempt.findFirst({
    where: { accountId: actor.id, kata: kata.slug, endedAt: null, ...(believed !== undefined && { id: believed }) },
  });
  // A running clock cannot wait for the language to come back, so that submission is dated now and judged then.
  if (!isOffered(actor, language) && !(kind === 'submission' && open?.deadlineAt))
    return refused(`${notOfferedWords(language)} Your code is still in the editor.`);
  if (open !== null && !isNearDeadline(open, createdAt)) {
    const accepted = await writeJob(database(), job, openAttemptFor(work, open.id));
    if (accepted !== null) return accepted;
  }

  const refusal = await quotaRefusal(database(), actor.id, createdAt);
  if (refusal !== null) return refused(refusal);
  const write = async (transaction: Prisma.TransactionClient): Promise<SubmitAnswer> => {
    const opened = await attemptForWork(transaction, actor.id, kata, createdAt);
    if (opened.kind === 'refused') return refused(`${opened.message} Your code is still in the editor.`);
    const { attempt } = opened;
    // Work from a page that does not know about the timed attempt must not count for it, least of all from memory.
    if (believed !== undefined && believed !== attempt.id && attempt.deadlineAt !== null)
      return refused(
        'A new timed attempt was started elsewhere, so nothing was submitted. Your code is still in the editor.',
      );
    return (await writeJob(transaction, job, Prisma.sql`select ${attempt.id}::uuid as id`))!;
  };
  return database().$transaction(write, { timeout: 10_000 });
}
