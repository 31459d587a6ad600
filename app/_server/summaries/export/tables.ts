/**
 * The tables of a cohort's exports. Each has one row per piece of work, but no source. A learner who does not share
 * theirs gets one row that says so. Columns keep their names and meanings, because instructors' spreadsheets and
 * scripts depend on them. If a meaning changes, give the column a new name.
 */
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
import type { Member } from '#server/cohorts/cohort/queries.ts';

/** Dates are written as ISO 8601 in UTC, and null as an empty cell. Columns that end in `_seconds` are durations. */
export type Cell = string | number | boolean | Date | null;

export interface Table<Work> {
  columns: Readonly<Record<string, (work: Work) => Cell>>;
  /** Reads these accounts' work, each one's in row order. */
  read(cohort: CohortReader, learners: string[]): Promise<(Work & { accountId: string })[]>;
}

/** The first columns of every table. */
const learnerColumns = {
  /** Stays the same when the name or email changes. */
  account_id: ({ id }) => id,
  name: ({ name }) => name,
  email: ({ email }) => email,
  /** `shared`, `exams only` or `not shared`. In the last case, all later columns are empty. */
  work: ({ shares, examined }) => (shares ? 'shared' : examined ? 'exams only' : 'not shared'),
} satisfies Record<string, (learner: Member) => Cell>;

/** How many learners' work is in memory at a time. Most cohorts fit into one round of queries. */
const batchLearners = 200;

/** A table's header row: the learner's columns, then the table's own. */
export const columnNames = ({ columns }: Pick<Table<never>, 'columns'>): string[] => [
  ...Object.keys(learnerColumns),
  ...Object.keys(columns),
];

const showsWork = ({ shares, examined }: Member): boolean => shares || examined;

/** Yields the rows in batches. Reads work only for those `learners` who show some. */
export async function* rowBatches<Work>(
  table: Table<Work>,
  learners: readonly Member[],
  cohort: CohortReader,
): AsyncGenerator<Cell[][]> {
  const columns = Object.values(table.columns);
  const empty = columns.map(() => null);
  for (let start = 0; start < learners.length; start += batchLearners) {
    const batch = learners.slice(start, start + batchLearners);
    const ids = batch.filter(showsWork).map(({ id }) => id);
    const work = Map.groupBy(await table.read(cohort, ids), ({ accountId }) => accountId);
    yield batch.flatMap((learner) => {
      const cells = Object.values(learnerColumns).map((cellOf) => cellOf(learner));
      if (!showsWork(learner)) return [[...cells, ...empty]];
      return (work.get(learner.id) ?? []).map((one) => [...cells, ...columns.map((cellOf) => cellOf(one))]);
    });
  }
}

/** Rounds to whole seconds. Null stays null, which becomes an empty cell. */
export const wholeSeconds = (ms: number | null): number | null => (ms === null ? null : Math.round(ms / 1000));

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
    passed_after_seconds: (row) => row.passedAt && wholeSeconds(usedMs(row, row.passedAt)),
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
  read: listExportedAttempts,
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
    used_seconds: (row) => wholeSeconds(usedMs(row, row.at)),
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
  read: listExportedSubmissions,
};
