/**
 * Gives submissions the verdicts that today's suite found. Standing, grades, repetition and dashboards are all computed
 * from verdicts and submission times, so replacing the verdict is enough.
 */
import { OperatorError } from '#contract/command/failure.ts';
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { keepChange, keepChanges } from '#domain/change/keep-change.ts';
import { tell } from '#domain/queue.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { eachWhenFree, givingWay } from '#prisma/give-way.ts';
import { unrestricted, type Unrestricted } from '../access/reader.ts';
import { compareStored } from '../submission/comparison.ts';
import { countGains, type Gain } from './gain.ts';
import { pointEffects, readGraded, readWaiting, type Graded, type PointEffect, type Waiting } from './waiting.ts';

type Transaction = Prisma.TransactionClient;

/**
 * Counts what it replaced. Each learner and kata has its own transaction, so locks are brief, and a grade changes at
 * once with its entry in the log. That names the account `by` as its author, or else the command.
 */
export async function applyVerdicts(
  regrade: Unrestricted,
  ids: readonly string[],
  by: string | null = null,
): Promise<Record<Gain, number>> {
  const applied: Waiting[] = [];
  const all = await readWaiting(regrade, ids);
  const groups = Map.groupBy(all, ({ accountId, submission }) => `${accountId} ${submission.kata}`);
  const apply = async (own: readonly Waiting[]): Promise<void> => {
    const graded = await readGraded(regrade, own);
    const replaced = await regrade.database.$transaction((transaction) =>
      givingWay(transaction, () => applyOwn(transaction, own, graded, by)),
    );
    applied.push(...replaced);
  };
  const busy = (await eachWhenFree([...groups.values()], apply, minuteMs)).flat();
  if (busy.length > 0)
    throw new OperatorError(
      `another process kept ${counted(busy.length, 'submission')} locked. All other verdicts are stored; run this command again for the rest.`,
    );
  return countGains(applied);
}

async function applyOwn(
  transaction: Transaction,
  own: readonly Waiting[],
  graded: readonly Graded[],
  by: string | null,
) {
  const ids = own.map(({ submission }) => submission.id);
  const passing = own.filter(({ gain }) => gain === 'pass').map(({ submission }) => submission.attempt.id);
  // The log needs these two locks anyway. Archiving and erasure start with them, so we do too.
  const open = await transaction.$queryRaw<{ id: string }[]>`
    select id from "Cohort" where id = any(${uuids(graded.map(({ cohort }) => cohort.id))}) and "closedAt" is null
    order by id for key share`;
  await transaction.$executeRaw`select from "Account" where id = ${own[0]!.accountId}::uuid for key share`;
  // If the learner is giving up right now, either we see that they have, or they see the pass and are refused.
  await transaction.$executeRaw`select from "Attempt" where id = any(${uuids(passing)}) order by id for update`;
  // A worker may be about to requeue one.
  await transaction.$executeRaw`select from "Submission" where id = any(${uuids(ids)}) order by id for no key update`;

  const waiting = await readWaiting(unrestricted(transaction, 'regrade'), ids);
  for (const one of waiting) {
    if (one.gain === 'stages') await keepDiscussedExecutions(transaction, one.submission.id);
    await replaceVerdict(transaction, one.submission.id);
    if (one.gain === 'pass') await notePass(transaction, one, by);
  }
  const stillOpen = graded.filter(({ cohort }) => open.some(({ id }) => id === cohort.id));
  await logPoints(transaction, pointEffects(stillOpen, waiting), by);
  return waiting;
}

/**
 * A conversation names a rule and a step, which would be another event in today's counterexample. A verdict that has
 * one therefore takes only today's stages.
 */
async function keepDiscussedExecutions(transaction: Transaction, id: string): Promise<void> {
  await transaction.$executeRaw`
    update "Regrade" r set pass = jsonb_set(s.verdict, '{stages}', r.pass->'stages') from "Submission" s
    where s.id = ${id}::uuid and r."submissionId" = s.id
      and exists (select from "Conversation" where "submissionId" = s.id and execution is not null)`;
}

/** `Regrade` keeps the first real verdict, which the learner acted on. Writing that row also tells the site's caches. */
async function replaceVerdict(transaction: Transaction, id: string): Promise<void> {
  await transaction.$executeRaw`
    update "Regrade" r set "addedAt" = now(),
      "earlierVerdict" = case when r."earlierVerdict"->>'kind' <> 'internal-error' then r."earlierVerdict" else s.verdict end
    from "Submission" s where s.id = ${id}::uuid and r."submissionId" = s.id`;
  await transaction.$executeRaw`
    update "Submission" s set verdict = r.pass, "schedulesExplored" = (r.pass->>'schedules')::int,
      -- Only a worker can fall back on an attempt's earlier drafts, so it must see the last one once more.
      "rejudgeAt" = case when "fallbackAt" is not null and s.outcome = 'internal-error' and r.pass->>'kind' <> 'passed'
        then now() end
    from "Regrade" r where s.id = ${id}::uuid and r."submissionId" = s.id`;
  await transaction.$executeRaw`update "Regrade" set pass = null where "submissionId" = ${id}::uuid`;
  await compareStored(unrestricted(transaction, 'regrade'), id);
  await tell(transaction, { kind: 'submission', id });
}

async function notePass(
  transaction: Transaction,
  { accountId, was, keepsAttempt, submission }: Waiting,
  by: string | null,
) {
  const { id, kata, attempt } = submission;
  if (keepsAttempt) {
    await transaction.attempt.update({ where: { id: attempt.id }, data: { end: 'handed_in' } });
    await transaction.regrade.update({ where: { submissionId: id }, data: { earlierEnd: 'abandoned' } });
  }
  const detail = { kata, submission: id, outcome: was };
  await keepChange(transaction, { kind: 'pass-added', detail, by, about: accountId });
}

const logPoints = (transaction: Transaction, effects: readonly PointEffect[], by: string | null): Promise<void> =>
  keepChanges(
    transaction,
    effects.map(({ cohort, learner, kata, title, earned, adjusted, to }) => ({
      kind: 'points-regraded',
      detail: { kata, title, ...earned, adjusted: adjusted ? to : null },
      by,
      cohort: cohort.id,
      about: learner.id,
    })),
  );
