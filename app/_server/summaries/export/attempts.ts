/** The export of attempts and their results. A former learner's attempts appear as they stood when the learner left. */
import type { AttemptItem } from '#content/standing/work.ts';
import { usedMs } from '#contract/attempt/used-time.ts';
import { inTime } from '#domain/attempt/state.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { database } from '#server/database.ts';
import { isElsewhere, joinExported, type NamedWork } from './shown-work.ts';
import { secondsOf, type Table } from './table.ts';

type Row = AttemptItem &
  NamedWork & {
    accountId: string;
    grantedMinutes: number;
    ownSitting: number | null;
    ownExam: string | null;
    hints: number | null;
    submissions: number | null;
    passedAt: Date | null;
    pastedPercent: number | null;
    part: string | null;
    /** The word count of its text, or null if none was submitted. */
    words: number | null;
    review: 'accepted' | 'returned' | null;
    reviewer: string | null;
    reviewedAt: Date | null;
  };

/** Replaces the results of an attempt at another cohort's own kata. */
const noResults = { hints: null, submissions: null, passedAt: null, pastedPercent: null, part: null };

export const attempts: Table<Row> = {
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
  async read(learners, cohortId) {
    const rows = await database().$queryRaw<Row[]>`
      select a."accountId", a.id, a.kata, a.incident, a.mode::text as mode, a.number, a."startedAt",
        "ownSitting", "ownExam", "kataName", a."standardDeadlineAt",
        a."deadlineAt" - make_interval(mins => g."laterMinutes") as "deadlineAt", g."grantedMinutes",
        case when a."endedAt" < until then a."endedAt" end as "endedAt",
        case when a."endedAt" < until then a."end"::text end as "end",
        (select count(*)::int from "HintUse" where "attemptId" = a.id and "openedAt" < until) as hints,
        s.submissions, s."passedAt", s."pastedPercent",
        (select verdict->>'part' from "Submission" where id = s.passed and a.mode = 'from-memory') as part,
        w.words, r.outcome::text as review, r.name as reviewer, r."createdAt" as "reviewedAt"
      from "Attempt" a
      ${joinExported(learners, cohortId)}
      cross join lateral (
        select coalesce(sum(minutes) filter (where "grantedAt" < until), 0)::int as "grantedMinutes",
          coalesce(sum(minutes) filter (where "grantedAt" >= until), 0)::int as "laterMinutes"
        from "Grant" where "attemptId" = a.id
      ) g
      cross join lateral (
        select count(*)::int as submissions, min("createdAt") filter (where outcome = 'passed') as "passedAt",
          (array_agg(id order by "createdAt", id) filter (where outcome = 'passed'))[1] as passed,
          (array_agg("pastedPercent" order by "createdAt", id) filter (where outcome = 'passed'))[1] as "pastedPercent"
        from "Submission" where "attemptId" = a.id and "createdAt" >= since and "createdAt" < until
      ) s
      left join lateral (
        select id, kind, words from "Writing" where "attemptId" = a.id and "createdAt" >= since and "createdAt" < until
        order by "createdAt" desc, id desc limit 1
      ) w on true
      left join lateral (
        select outcome, coalesce(name, ${erasedName}) as name, "Review"."createdAt"
        from "Review" left join "Account" on "Account".id = "reviewerId"
        where "writingId" = w.id and not ("selfAssessed" and outcome = 'accepted' and w.kind <> 'argument')
          -- As content/standing/cohort-count.ts, this skips other cohorts' returns since the learner joined.
          and not (outcome = 'returned' and "cohortIds" <> '{}' and ${cohortId}::uuid <> all("cohortIds")
            and "Review"."createdAt" >= (
              select "joinedAt" from "Membership" where "cohortId" = ${cohortId}::uuid and "accountId" = a."accountId"))
        order by ${cohortId}::uuid = any("cohortIds") desc, "Review"."createdAt" desc, "Review".id desc limit 1
      ) r on true
      where not "hasLeft" or s.submissions > 0 or w.id is not null
      order by a."startedAt", a.id`;
    const shown = rows.map((row): Row => (isElsewhere(row) ? { ...row, ...noResults } : row));
    return Map.groupBy(shown, ({ accountId }) => accountId);
  },
};
