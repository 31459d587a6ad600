/** Every submission, without its source. */
import type { AttemptRecord, SubmissionRecord } from '../../../content/standing/standing-record.ts';
import { inTime, usedMs } from '../../../records/attempt/state.ts';
import { database } from '../database.ts';
import { secondsOf } from './table.ts';
import type { Table } from './table.ts';

type Row = Pick<AttemptRecord, 'mode' | 'number' | 'startedAt' | 'deadlineAt'> &
  Pick<SubmissionRecord, 'id' | 'kata' | 'at' | 'language' | 'outcome' | 'pastedPercent'> & {
    accountId: string;
    attemptId: string;
    by: 'learner' | 'deadline';
    brokenRules: string | null;
    judgedAt: Date | null;
  };

export const submissions: Table<Row> = {
  columns: {
    submission_id: ({ id }) => id,
    attempt_id: ({ attemptId }) => attemptId,
    /** Its name in addresses: `raft-election`. */
    kata: ({ kata }) => kata,
    /** `practice`, `timed` or `from-memory`. */
    attempt_mode: ({ mode }) => mode,
    /** 1, 2, 3… among the learner's attempts of the kata. */
    attempt_number: ({ number }) => number,
    /** `typescript` or `javascript`. */
    language: ({ language }) => language,
    submitted_at: ({ at }) => at,
    /** From the start of the attempt, as its clock showed it. */
    used_seconds: (row) => secondsOf(usedMs(row, row.at)),
    /** Within the attempt's time; always in practice. */
    in_time: (row) => inTime(row, row.at),
    /** `learner`, or `deadline` where the clock took the last draft. */
    submitted_by: ({ by }) => by,
    /** `passed`, `failed`, `crashed`, `exhausted`, `rejected`, `internal-error`; before that `queued` or `running`. */
    outcome: ({ outcome }) => outcome,
    /** Ids of the rules that it broke, worst first, with commas between. */
    broken_rules: ({ brokenRules }) => brokenRules,
    /** How much of its text arrived at once; empty where that was not kept. */
    pasted_percent: ({ pastedPercent }) => pastedPercent,
    judged_at: ({ judgedAt }) => judgedAt,
  },
  async read(learners) {
    const rows = await database().$queryRaw<Row[]>`
      select s."accountId", s.id, s."attemptId", s.kata, a.mode::text as mode, a.number, a."startedAt", a."deadlineAt",
        s.language, s."createdAt" as at, s.by::text as by, coalesce(s.outcome, s.state::text) as outcome,
        s."brokenRules", s."pastedPercent", s."judgedAt"
      from "Submission" s join "Attempt" a on a.id = s."attemptId"
      where s."accountId" = any(${learners.map(({ id }) => id)}::uuid[])
      order by s."createdAt", s.id`;
    return Map.groupBy(rows, ({ accountId }) => accountId);
  },
};
