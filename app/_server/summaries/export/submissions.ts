/** The export of submissions, without their sources. It leaves out those to another cohort's own kata. */
import type { AttemptItem, SubmissionItem } from '#content/standing/work.ts';
import { rulesIn } from '#content/trouble/broken-rules.ts';
import { usedMs } from '#contract/attempt/used-time.ts';
import { inTime } from '#domain/attempt/state.ts';
import { database } from '#server/database.ts';
import { isElsewhere, joinExported, type NamedWork } from './shown-work.ts';
import { secondsOf, type Table } from './table.ts';

type Row = Pick<AttemptItem, 'mode' | 'number' | 'startedAt' | 'deadlineAt'> &
  Pick<SubmissionItem, 'id' | 'kata' | 'at' | 'language' | 'outcome' | 'pastedPercent' | 'part'> &
  NamedWork & {
    accountId: string;
    attemptId: string;
    by: 'learner' | 'deadline';
    brokenRules: string | null;
    judgedAt: Date | null;
    ownExam: string | null;
    version: number | null;
  };

export const submissions: Table<Row> = {
  columns: {
    submission_id: ({ id }) => id,
    attempt_id: ({ attemptId }) => attemptId,
    /** The kata's slug: `raft-election`. */
    kata: ({ kata }) => kata,
    /** `practice`, `timed` or `from-memory`. */
    attempt_mode: ({ mode }) => mode,
    /** 1, 2, 3… among the learner's attempts at the kata. */
    attempt_number: ({ number }) => number,
    /** `typescript`, `javascript`, `python` or `go`. */
    language: ({ language }) => language,
    submitted_at: ({ at }) => at,
    /** The time on the attempt's clock. */
    used_seconds: (row) => secondsOf(usedMs(row, row.at)),
    /** Whether it arrived within the attempt's limit. Always true for practice. */
    in_time: (row) => inTime(row, row.at),
    /** `learner`, or `deadline` if the last draft was submitted when time ran out. */
    submitted_by: ({ by }) => by,
    /**
     * `passed`, `failed`, `crashed`, `exhausted`, `rejected` or `internal-error`. Until then, `queued` or `running`.
     */
    outcome: ({ outcome }) => outcome,
    /** The ids of the rules it broke, worst first, separated by commas. */
    broken_rules: ({ brokenRules }) => brokenRules && rulesIn(brokenRules).join(','),
    /** How much of its text arrived at once. Empty if that was not recorded. */
    pasted_percent: ({ pastedPercent }) => pastedPercent,
    judged_at: ({ judgedAt }) => judgedAt,
    /** `process` if only that part of the kata was judged, as in clocks from memory. Otherwise empty. */
    part: ({ part }) => part,
    /** The id of the assignment, such as `raft-election--2`, if the attempt is one of this cohort's exams. */
    exam_assignment: ({ ownExam }) => ownExam,
    /** If the kata is this cohort's own: the slug in its kata.json, and below it the version that gave the verdict. */
    kata_name: ({ kataName }) => kataName,
    kata_version: ({ version }) => version,
  },
  async read(learners, cohortId) {
    const rows = await database().$queryRaw<Row[]>`
      select s."accountId", s.id, s."attemptId", s.kata, a.mode::text as mode, a.number, a."startedAt", a."deadlineAt",
        s.language, s."createdAt" as at, s.by::text as by, coalesce(s.outcome, s.state::text) as outcome,
        s."brokenRules", s."pastedPercent", s."judgedAt", case when a.mode = 'from-memory' then s.verdict->>'part' end as part,
        "ownExam", "kataName", case when "kataName" is not null then (s.verdict->>'version')::int end as version
      from "Submission" s join "Attempt" a on a.id = s."attemptId"
      ${joinExported(learners, cohortId)}
      where s."createdAt" >= since and s."createdAt" < until
      order by s."createdAt", s.id`;
    return Map.groupBy(
      rows.filter((row) => !isElsewhere(row)),
      ({ accountId }) => accountId,
    );
  },
};
