/** The new verdicts that wait in `Regrade` to be applied. It reads no trace. */
import { earnedStages } from '#content/course/shares.ts';
import type { SubmissionItem } from '#content/standing/work.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { ms, type Reading, uuids } from '../bulk-sql.ts';
import {
  attemptItem,
  attemptItemColumns,
  submissionItem,
  type AttemptRow,
  type SubmissionRow,
} from '../work/standing/items.ts';
import { type Gain, gainOf, type Result } from './gain.ts';

export interface Waiting {
  accountId: string;
  gain: Gain;
  /** The stored verdict's kind. */
  was: Result['kind'];
  /**
   * Whether its attempt will count as submitted. The learner gave that up because we said that it had not passed. If
   * another of its submissions had passed, they knew what they gave up.
   */
  keepsAttempt: boolean;
  /** As grades will see it afterwards. */
  submission: SubmissionItem;
}

type Row = AttemptRow &
  Omit<SubmissionRow, 'outcome'> & { accountId: string; stored: Result; today: Result; isMisled: boolean };

/** Selects a verdict as a `Result`. `column` is SQL, never input. */
export const resultIn = (column: string): Prisma.Sql =>
  Prisma.raw(`(select to_jsonb(v) from jsonb_to_record(${column}) as v(kind text, part text, stages jsonb))`);

/** Oldest first. Omits a submission that has nothing to gain any more, as when a worker has judged it since. */
export async function readWaiting(reading: Reading, ids: readonly string[]): Promise<Waiting[]> {
  const rows = await reading.$queryRaw<Row[]>`
    select s."accountId", s.id, s.kata, s.language, ${ms('s."createdAt"')} as "atMs", s."pastedPercent",
      r.pass->>'part' as part, ${resultIn('s.verdict')} as stored, ${resultIn('r.pass')} as today,
      a.incident, ${attemptItemColumns},
      a.mode <> 'practice' and a."end" is not distinct from 'abandoned'
        and not exists (select from "Submission" where "attemptId" = a.id and outcome = 'passed') as "isMisled"
    from "Submission" s join "Regrade" r on r."submissionId" = s.id join "Attempt" a on a.id = s."attemptId"
    where s.id = any(${uuids(ids)}) and s.state = 'done' and r.pass is not null
    order by s."createdAt", s.id`;
  return rows.flatMap(({ stored, today, isMisled, ...row }) => {
    const gain = gainOf(row, stored, today);
    if (gain === null) return [];
    const keepsAttempt = gain === 'pass' && isMisled;
    const attempt = attemptItem(keepsAttempt ? { ...row, end: 'handed-in' } : row);
    const item = submissionItem({ ...row, outcome: 'passed' }, attempt);
    const held = earnedStages(row.kata, stagesOf(today));
    const submission = gain === 'pass' ? item : { ...item, outcome: today.kind, held };
    return { accountId: row.accountId, gain, was: stored.kind, keepsAttempt, submission };
  });
}
