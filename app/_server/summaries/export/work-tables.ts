/** The columns of the exports of attempts and of submissions. Neither holds a source. */
import { rulesIn } from '#content/trouble/broken-rules.ts';
import { usedMs } from '#contract/attempt/used-time.ts';
import { inTime } from '#domain/attempt/state.ts';
import type { CohortReader } from '#domain/work/access/reader.ts';
import {
  listExportedAttempts,
  listExportedSubmissions,
  type ExportedAttempt,
  type ExportedSubmission,
} from '#domain/work/summary/exports.ts';
import { asCohort } from '#server/readers.ts';
import { secondsOf, type Table } from './table.ts';

export const attempts: Table<ExportedAttempt> = {
  columns: {
    attempt_id: ({ id }) => id,
    /** The kata's slug: `raft-election`. */
    kata: ({ kata }) => kata,
    /** The incident analysed in `outage-postmortem`. Empty for other katas. */
    incident: ({ incident }) => incident,
    /** `practice`, `timed` or `from-memory`. */
    mode: ({ mode }) => mode,
    /** 1, 2, 3… among the learner's attempts at the kata. */
    number: ({ number }) => number,
    started_at: ({ startedAt }) => startedAt,
    /** Includes granted minutes. Empty for practice. */
    deadline_at: ({ deadlineAt }) => deadlineAt,
    granted_seconds: ({ grantedMinutes }) => grantedMinutes * 60,
    /** Empty while it is open. */
    ended_at: ({ endedAt }) => endedAt,
    /** `handed-in`, `expired` at its deadline, `abandoned`, or `open`. */
    end: ({ end }) => end ?? 'open',
    hints_opened: ({ hints }) => hints,
    submissions: ({ submissions }) => submissions,
    /** When the first passing submission was made. This column and the next three are empty if none passed. */
    passed_at: ({ passedAt }) => passedAt,
    /** The time on the attempt's clock at that submission. */
    passed_after_seconds: (row) => row.passedAt && secondsOf(usedMs(row, row.passedAt)),
    passed_in_time: (row) => row.passedAt && inTime(row, row.passedAt),
    /** How much of that submission's text arrived at once. Also empty if that was not recorded. */
    passed_pasted_percent: ({ pastedPercent }) => pastedPercent,
    /**
     * The word count of the latest analysis or argument. This column and the next three are empty if none was
     * submitted.
     */
    text_words: ({ words }) => words,
    /**
     * The outcome of the cohort's own latest review, or else of anyone's: `accepted` or `returned`. This column and the
     * next two are empty while the text awaits review, as an analysis does if only its writer has accepted it.
     */
    text_review: ({ review }) => review,
    /** The reviewer's name, which is the learner's own if they assessed an argument or marked a text as needing work. */
    text_reviewed_by: ({ reviewer }) => reviewer,
    text_reviewed_at: ({ reviewedAt }) => reviewedAt,
    /** `process` if the pass covers only that part of the kata, as in clocks from memory. Empty for a whole pass. */
    passed_part: ({ part }) => part,
    /** 1 for one of this cohort's exams, 2 for its first resit, and so on. Empty for any other attempt. */
    exam_sitting: ({ ownSitting }) => ownSitting,
    /** Only in an exam, of any cohort: later work counts neither towards the standard nor for ordinary points. */
    standard_deadline_at: ({ standardDeadlineAt }) => standardDeadlineAt ?? null,
    /** Beside `exam_sitting`: the id of that exam's assignment, such as `raft-election--2`. */
    exam_assignment: ({ ownExam }) => ownExam,
    /** The slug in kata.json, if the kata is this cohort's own. */
    kata_name: ({ kataName }) => kataName,
  },
  read: byLearner(listExportedAttempts),
};

export const submissions: Table<ExportedSubmission> = {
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
  read: byLearner(listExportedSubmissions),
};

function byLearner<Row extends { accountId: string }>(
  list: (cohort: CohortReader, learners: string[]) => Promise<Row[]>,
): Table<Row>['read'] {
  return async (learners, cohortId) => {
    const ids = learners.map(({ id }) => id);
    return Map.groupBy(await list(asCohort(cohortId), ids), ({ accountId }) => accountId);
  };
}
