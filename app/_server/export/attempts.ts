/** Every attempt, with what came of it. */
import type { AttemptRecord } from '../../../content/standing/standing-record.ts';
import { inTime, usedMs } from '../../../records/attempt/state.ts';
import { database } from '../database.ts';
import { secondsOf } from './table.ts';
import type { Table } from './table.ts';

type Row = AttemptRecord & {
  accountId: string;
  grantedMinutes: number;
  hints: number;
  submissions: number;
  passedAt: Date | null;
  pastedPercent: number | null;
  /** Of what was written in it; null where nothing was handed in. */
  words: number | null;
  review: 'accepted' | 'returned' | null;
  reviewer: string | null;
  reviewedAt: Date | null;
};

export const attempts: Table<Row> = {
  columns: {
    attempt_id: ({ id }) => id,
    /** Its name in addresses: `raft-election`. */
    kata: ({ kata }) => kata,
    /** What `outage-postmortem` was about; empty for the other katas. */
    incident: ({ incident }) => incident,
    /** `practice`, `timed` or `from-memory`. */
    mode: ({ mode }) => mode,
    /** 1, 2, 3… among the learner's attempts of the kata. */
    number: ({ number }) => number,
    started_at: ({ startedAt }) => startedAt,
    /** With the minutes that were granted; empty in practice. */
    deadline_at: ({ deadlineAt }) => deadlineAt,
    granted_seconds: ({ grantedMinutes }) => grantedMinutes * 60,
    /** Empty while it is open. */
    ended_at: ({ endedAt }) => endedAt,
    /** `handed-in`, `expired` at its deadline, `abandoned`, or `open`. */
    end: ({ end }) => end ?? 'open',
    hints_opened: ({ hints }) => hints,
    submissions: ({ submissions }) => submissions,
    /** When the first submission that passed was handed in; this column and the next three are empty where none did. */
    passed_at: ({ passedAt }) => passedAt,
    /** From the start to that submission, as the clock showed it. */
    passed_after_seconds: (row) => row.passedAt && secondsOf(usedMs(row, row.passedAt)),
    passed_in_time: (row) => row.passedAt && inTime(row, row.passedAt),
    /** How much of that submission's text arrived at once; empty where that was not kept, too. */
    passed_pasted_percent: ({ pastedPercent }) => pastedPercent,
    /** Of the analysis or the argument that was handed in last; this column and the next three are empty where none was. */
    text_words: ({ words }) => words,
    /** `accepted` or `returned`, by its latest review; empty while it waits for one. */
    text_review: ({ review }) => review,
    /** The name of who reviewed it, which may be the learner's own. */
    text_reviewed_by: ({ reviewer }) => reviewer,
    text_reviewed_at: ({ reviewedAt }) => reviewedAt,
  },
  async read(learners) {
    const rows = await database().$queryRaw<Row[]>`
      select a."accountId", a.id, a.kata, a.incident, a.mode::text as mode, a.number, a."startedAt", a."deadlineAt",
        a."endedAt", a."end"::text as "end",
        (select coalesce(sum(minutes), 0)::int from "Grant" where "attemptId" = a.id) as "grantedMinutes",
        (select count(*)::int from "HintUse" where "attemptId" = a.id) as hints,
        s.submissions, s."passedAt", s."pastedPercent",
        w.words, r.outcome::text as review, r.name as reviewer, r."createdAt" as "reviewedAt"
      from "Attempt" a
      cross join lateral (
        select count(*)::int as submissions, min("createdAt") filter (where outcome = 'passed') as "passedAt",
          (array_agg("pastedPercent" order by "createdAt", id) filter (where outcome = 'passed'))[1] as "pastedPercent"
        from "Submission" where "attemptId" = a.id
      ) s
      left join lateral (
        select id, words from "Writing" where "attemptId" = a.id order by "createdAt" desc, id desc limit 1
      ) w on true
      left join lateral (
        select outcome, name, "Review"."createdAt" from "Review" join "Account" on "Account".id = "reviewerId"
        where "writingId" = w.id order by "Review"."createdAt" desc, "Review".id desc limit 1
      ) r on true
      where a."accountId" = any(${learners.map(({ id }) => id)}::uuid[])
      order by a."startedAt", a.id`;
    return Map.groupBy(rows, ({ accountId }) => accountId);
  },
};
