/** Finds the counterexample that a learner asks to play again. */
import type { ReplayChoice, ReplayOrder } from '#contract/verdict/replay.ts';
import { asLesson } from '#contract/verdict/steps.ts';
import { type Counterexample, type Verdict, verdictSchema, violationsOf } from '#contract/verdict/verdict.ts';
import { maySeeOldWork } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/**
 * Null unless the submission is the actor's own, belongs to `kata`, is neither hidden nor older than a running
 * clock, and has that counterexample.
 */
export async function selectOptionalReplayOrder(
  actor: Actor,
  kata: string,
  { submission, rule, ofStep }: ReplayChoice,
): Promise<ReplayOrder | null> {
  const laterClock = {
    kata,
    endedAt: null,
    mode: { not: 'practice' },
    submissions: { none: { id: submission } },
  } as const;
  const row = await database().submission.findUnique({
    where: { id: submission, accountId: actor.id, kata, account: { attempts: { none: laterClock } } },
    select: { attemptId: true, verdict: true, attempt: { select: { mode: true } } },
  });
  if (row === null) return null;
  if (maySeeOldWork(await listHidings(asViewer(actor)), { kata, attempt: row.attemptId }).kind === 'denied')
    return null;
  const verdict = verdictSchema.safeParse(row.verdict).data;
  const isLesson = ofStep && row.attempt.mode === 'practice';
  const counterexample = verdict && counterexampleOf(isLesson ? asLesson(verdict) : verdict, rule);
  if (!verdict || !counterexample) return null;
  const { seed, schedule } = counterexample;
  return { seed: verdict.seed, part: verdict.part, replay: { seed, schedule, invariant: rule } };
}

function counterexampleOf(verdict: Verdict, rule: string | undefined): Counterexample | undefined {
  if (rule === undefined) return verdict.kind === 'crashed' ? verdict.counterexample : undefined;
  return violationsOf(verdict).find(({ invariant }) => invariant === rule)?.counterexample;
}
