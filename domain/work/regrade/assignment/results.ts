/** Stores a regrade's results, and makes them count. */
import type { Judged } from '#content/course/regraded.ts';
import { earnedStages } from '#content/course/shares.ts';
import { printable } from '#contract/text/sanitise.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { rulesOf, type Verdict } from '#contract/verdict/verdict.ts';
import { readBulk, uuids } from '#domain/bulk-sql.ts';
import { tell } from '#domain/queue.ts';
import { Prisma, type AssignmentRegrade, type RegradeResult } from '#prisma/generated/client.ts';
import { givingWay, whenFree } from '#prisma/give-way.ts';
import type { CohortReader, Unrestricted } from '../../access/reader.ts';
import { heldStages, stageColumns, type SubmissionItemRow } from '../../standing/items.ts';
import { countedAmong, type Candidate, type Counted, type Unjudged } from './effects.ts';

type Transaction = Prisma.TransactionClient;

export type NewResult = Pick<RegradeResult, 'outcome'> &
  Partial<Pick<RegradeResult, 'held' | 'version' | 'rule' | 'ruleTitle' | 'message'>>;

export const unjudgedResult = (outcome: Unjudged): NewResult => ({ outcome });

export const judgedAs = (kata: string, verdict: Verdict): Judged => ({
  outcome: verdict.kind,
  held: verdict.kind === 'passed' ? 0 : earnedStages(kata, stagesOf(verdict)),
});

const messageUnitsMax = 1000;

/** It keeps no trace, because a regrade may judge a whole term's submissions. */
export function resultOf(kata: string, verdict: Verdict): NewResult {
  const lead = leadOf(verdict);
  const title = lead && (rulesOf(verdict)?.find(({ id }) => id === lead.invariant)?.title ?? lead.invariant);
  const message = lead?.message ?? ('error' in verdict ? verdict.error : 'message' in verdict ? verdict.message : null);
  return {
    ...judgedAs(kata, verdict),
    version: verdict.version,
    rule: lead?.invariant,
    ruleTitle: title && printable(title, messageUnitsMax),
    message: message && printable(message, messageUnitsMax),
  };
}

/**
 * It counts at once if its regrade is applied. `verdict` is the submission's own, if that is not stored yet. Does nothing
 * if the regrade or the submission is gone, or the submission has a result.
 */
export async function storeResult(
  { database }: Unrestricted,
  ids: Pick<RegradeResult, 'regradeId' | 'submissionId'>,
  result: NewResult,
  verdict?: Judged,
): Promise<void> {
  const store = async (transaction: Transaction): Promise<void> => {
    // Applying it waits for this lock, so either that sees the result, or we see that it is applied.
    const [regrade] = await transaction.$queryRaw<AssignmentRegrade[]>`
      select * from "AssignmentRegrade" where id = ${ids.regradeId}::uuid and state <> 'replaced' for no key update`;
    const [owner] = await transaction.$queryRaw<{ accountId: string }[]>`
      select "accountId" from "Submission" where id = ${ids.submissionId}::uuid for key share`;
    if (!regrade || !owner) return;
    const { cohortId, assignment, state, withLosses } = regrade;
    const data = { ...ids, ...owner, ...result, cohortId, assignment };
    await transaction.regradeResult.createMany({ data, skipDuplicates: true });
    if (state !== 'applied') return;
    const candidates = (await readCandidates({ database: transaction }, regrade, owner.accountId)).map((one) =>
      verdict && one.submission === ids.submissionId ? { ...one, verdict } : one,
    );
    await makeCount(transaction, regrade, countedAmong(candidates, withLosses));
    await tell(transaction, { kind: 'cohort', id: cohortId });
  };
  await whenFree(() => database.$transaction((transaction) => givingWay(transaction, () => store(transaction))));
}

type Row = Omit<Candidate, 'verdict'> &
  Pick<SubmissionItemRow, 'stageIds' | 'outcomes' | 'earnedStages'> & { was: Judged['outcome'] };

/** The regrade's results that do not count, or only one learner's. */
export async function readCandidates(
  { database }: Pick<CohortReader | Unrestricted, 'database'>,
  { id }: Pick<AssignmentRegrade, 'id'>,
  accountId?: string,
): Promise<Candidate[]> {
  const rows = await readBulk<Row>(
    database,
    Prisma.sql`
      select r."accountId", r.assignment, s.id as submission, s.kata, r.outcome, r.held, r.version, r."ruleTitle",
        coalesce(a.sitting > 1, false) as "isResit", coalesce(s.outcome, s.state::text) as was, ${stageColumns},
        (select json_build_object('outcome', outcome, 'held', held, 'effect', effect) from "RegradeResult"
          where ("submissionId", "cohortId", assignment) = (s.id, r."cohortId", r.assignment) and effect <> 'same') as earlier
      from "RegradeResult" r join "Submission" s on s.id = r."submissionId" join "Attempt" a on a.id = s."attemptId"
      where r."regradeId" = ${id}::uuid and r.effect is null
        ${accountId === undefined ? Prisma.empty : Prisma.sql`and r."accountId" = ${accountId}::uuid`}
      order by s.id`,
  );
  return rows.map(({ was, stageIds, outcomes, earnedStages, ...row }) => ({
    ...row,
    verdict: { outcome: was, held: heldStages(row.kata, { stageIds, outcomes, earnedStages }) },
  }));
}

const idsOf = (results: readonly Counted[]): Prisma.Sql =>
  Prisma.sql`select unnest(${uuids(results.map(({ submission }) => submission))})`;

/** Each replaces the result that its submission had in this assignment. */
export async function makeCount(
  transaction: Transaction,
  { id, cohortId, assignment }: AssignmentRegrade,
  counted: readonly Counted[],
): Promise<void> {
  await transaction.$executeRaw`
    delete from "RegradeResult" where "cohortId" = ${cohortId}::uuid and assignment = ${assignment} and effect is not null
      and "submissionId" in (${idsOf(counted)})`;
  for (const [effect, alike] of Map.groupBy(counted, (one) => one.effect))
    await transaction.$executeRaw`
      update "RegradeResult" set effect = ${effect}::"RegradeEffect"
      where "regradeId" = ${id}::uuid and "submissionId" in (${idsOf(alike)})`;
}

/** How many submissions a regrade has not judged, by the reason. */
export async function countUnjudged({ database }: CohortReader, regradeId: string): Promise<Record<Unjudged, number>> {
  const count = (outcome: Unjudged) => database.regradeResult.count({ where: { regradeId, outcome } });
  return { 'internal-error': await count('internal-error'), 'other-operations': await count('other-operations') };
}
