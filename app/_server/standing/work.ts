/**
 * Reads the records behind standings and repetition. It takes a few queries for any number of learners, and
 * never reads a source or a trace.
 */
import { readRules, type RuleWords } from '#content/kata-files/read-rules.ts';
import { isOwnIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import type { AttemptItem, Reviewer, WorkItem, SubmissionItem, WritingItem } from '#content/standing/work.ts';
import { Prisma, type Writing } from '#prisma/generated/client.ts';
import { decodeWriting } from '#domain/writing/texts.ts';
import { database } from '../database.ts';
import { endOf, modeOf } from '#domain/attempt/mode.ts';
import type { Hiding } from '../attempt/policy.ts';
import { usedMs } from '#domain/attempt/state.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { isOfCohort } from '../writing/policy.ts';
import { selfAcceptance, writingState, type ReviewRecord } from '../writing/state.ts';
import { summaryOf, type Gist } from '../submission/summary.ts';

export interface LearnerRecords {
  /** Every attempt, oldest first, including those with nothing submitted. */
  attempts: readonly AttemptItem[];
  /** The submitted work, oldest first. */
  records: readonly WorkItem[];
}

/**
 * Returns one entry per account id in `ids`. The caller must have checked the policy. `hidings` are the viewer's, if
 * the viewer is not the learner. Hidden work comes without its broken rule and its sentence.
 */
export async function listRecords(
  ids: readonly string[],
  hidings?: readonly Hiding[],
): Promise<Map<string, LearnerRecords>> {
  const [submissions, writings] = await Promise.all([readSubmissions(ids), readWritings(ids)]);
  // Only now, because work may open its attempt at any moment.
  const attempts = await readAttempts(ids);
  const memberships = writings.length === 0 ? [] : await readMemberships(ids);
  // Older verdicts store no titles.
  const today = submissions.some(({ rule, title, unfinished }) => rule && !title && !unfinished)
    ? await readRules()
    : {};
  const byId = new Map(attempts.map(({ record }) => [record.id, record]));
  const inCohort = (row: WritingRow): boolean =>
    memberships.some(
      (membership) =>
        membership.accountId === row.accountId &&
        isOfCohort(membership, row) &&
        (!isOwnIncident(row.incident) || membership.cohortId === row.setBy),
    );
  return new Map(
    ids.map((id) => {
      const own = attempts.filter(({ accountId }) => accountId === id).map(({ record }) => record);
      const hiding = hidings ? new Map(hidings.map(({ kata, attempt }) => [kata, attempt])) : openFromMemory(own);
      const records: WorkItem[] = [
        ...submissions
          .filter(({ accountId }) => accountId === id)
          .map((row) => submissionRecord(row, byId.get(row.attemptId)!, hiding, today[row.kata])),
        ...writings
          .filter(({ accountId }) => accountId === id)
          .map((row) =>
            writingRecord(row, row.attemptId === null ? null : byId.get(row.attemptId)!, inCohort(row), hiding),
          ),
      ];
      return [id, { attempts: own, records: records.sort((a, b) => a.at.getTime() - b.at.getTime()) }];
    }),
  );
}

/** The open from-memory attempts, by kata. While one is open, we withhold what broke in the kata's other attempts. */
const openFromMemory = (attempts: readonly AttemptItem[]): ReadonlyMap<string, string> =>
  new Map(attempts.filter(({ mode, end }) => mode === 'from-memory' && end === null).map(({ kata, id }) => [kata, id]));

async function readAttempts(ids: readonly string[]): Promise<{ accountId: string; record: AttemptItem }[]> {
  const rows = await database().attempt.findMany({
    where: { accountId: { in: [...ids] } },
    orderBy: [{ startedAt: 'asc' }, { id: 'asc' }],
  });
  return rows.map(({ accountId, id, kata, incident, mode, number, startedAt, deadlineAt, endedAt, end }) => ({
    accountId,
    record: {
      id,
      kata,
      incident,
      mode: modeOf(mode),
      number,
      startedAt,
      deadlineAt,
      endedAt,
      end: end === null ? null : endOf(end),
    },
  }));
}

/** PostgreSQL plans anew for each array, which takes longer than reading one learner's rows. */
const anyOf = (ids: readonly string[]): Prisma.Sql =>
  ids.length === 1 ? Prisma.sql`${ids[0]}::uuid` : Prisma.sql`any(${[...ids]}::uuid[])`;

type SubmissionRow = Omit<SubmissionItem, 'kind' | 'attempt' | 'usedMs' | 'unfinished'> &
  Omit<Gist, 'outcome'> & { accountId: string; attemptId: string };

/** Unpacks each verdict once, for the few fields that we need. */
const readSubmissions = (ids: readonly string[]): Promise<SubmissionRow[]> =>
  database().$queryRaw<SubmissionRow[]>`
    select s."accountId", s."attemptId", s.id, s.kata, s."createdAt" as at, s.language,
      coalesce(v.kind, s.state::text) as outcome, v.part,
      coalesce(split_part(v.error, chr(10), 1), v.message, v.resource) as headline, v.unfinished, v.stages, opening.rule,
      jsonb_path_query_first(v.rules, '$[*] ? (@.id == $rule).title', jsonb_build_object('rule', opening.rule))#>>'{}' as title,
      coalesce(v.schedules, s."schedulesExplored") as schedules,
      coalesce(v.suite, '') as suite, coalesce(v."traceHash", '') as "traceHash", coalesce(v.bonus, '{}') as bonus, s."pastedPercent"
    from "Submission" s
    left join lateral jsonb_to_record(s.verdict) as v(
      kind text, part text, violations jsonb, rules jsonb, stages jsonb, unfinished boolean, error text, message text, resource text,
      schedules int, suite text, "traceHash" text, bonus text[]) on true
    cross join lateral (
      select coalesce(jsonb_path_query_first(v.violations, '$[*] ? (@.harm == true).invariant'), v.violations#>'{0,invariant}')#>>'{}' as rule) as opening
    where s."accountId" = ${anyOf(ids)}
    order by s."createdAt", s.id`;

function submissionRecord(
  { accountId: _accountId, attemptId: _attemptId, unfinished, stages, rule, title, ...row }: SubmissionRow,
  attempt: AttemptItem,
  hiding: ReadonlyMap<string, string>,
  rules: readonly RuleWords[] | undefined,
): SubmissionItem {
  const hidden = hiding.has(row.kata) && hiding.get(row.kata) !== attempt.id;
  // Only a verdict that did not pass has a headline.
  const outcome = row.outcome === 'failed' || row.outcome === 'crashed' ? row.outcome : null;
  const { shown, summary } = summaryOf({ outcome, part: row.part, unfinished, stages, rule, title }, rules);
  return {
    kind: 'submission',
    ...row,
    ...((shown === 'right-so-far' || shown === 'not-started') && { unfinished: shown }),
    headline: hidden ? null : (summary ?? row.headline),
    attempt,
    usedMs: usedMs(attempt, row.at),
  };
}

type WritingRow = Omit<Writing, 'by' | 'text'> & {
  /** Null unless it is an explanation, which is one sentence. */
  text: Uint8Array | null;
  /** The cohort whose own incident it analyses, and which alone reviews it. */
  setBy: string | null;
  reviews: (Omit<ReviewRecord, 'at'> & { at: string })[];
};

const readWritings = (ids: readonly string[]): Promise<WritingRow[]> =>
  database().$queryRaw<WritingRow[]>`
    select id, "accountId", kind::text, kata, incident, "attemptId", words, complete, "createdAt",
      case when kind = 'explanation' then text end as text,
      case when incident like 'own-%' then (select "cohortId" from "OwnIncident" own where 'own-' || own.id = w.incident) end as "setBy",
      (select coalesce(json_agg(json_build_object('id', r.id, 'outcome', outcome, 'selfAssessed', "selfAssessed",
          'reasons', reasons, 'by', coalesce(name, ${erasedName}), 'at', r."createdAt") order by r."createdAt", r.id), '[]')
        from "Review" r left join "Account" on "Account".id = "reviewerId" where "writingId" = w.id) as reviews
    from "Writing" w
    where "accountId" = ${anyOf(ids)}
    order by "createdAt", id`;

function sentenceOf(bytes: Uint8Array): string | null {
  const text = decodeWriting('explanation', bytes);
  return text.kind === 'explanation' ? text.sentence : null;
}

function writingRecord(
  row: WritingRow,
  attempt: AttemptItem | null,
  inCohort: boolean,
  hiding: ReadonlyMap<string, string>,
): WritingItem {
  const { id, kind, kata, incident, words, createdAt: at } = row;
  const sentence = row.text === null || hiding.has(kata) ? null : sentenceOf(row.text);
  const used = attempt && usedMs(attempt, at);
  return { kind, id, kata, incident, attempt, at, usedMs: used, words, sentence, review: reviewOf(row, inCohort) };
}

function reviewOf(row: WritingRow, inCohort: boolean): WritingItem['review'] {
  const reviews = row.reviews.map((review) => ({ ...review, at: new Date(review.at) }));
  const state = writingState(row.complete, reviews);
  switch (state.kind) {
    case 'incomplete':
      return state;
    case 'waiting':
      return { kind: 'waiting', for: inCohort ? 'instructor' : 'writer' };
    case 'accepted':
      return { kind: 'accepted', ...assessed(state.review) };
    case 'returned': {
      const own = selfAcceptance(reviews);
      return own === undefined
        ? { kind: 'returned', ...assessed(state.review) }
        : { kind: 'accepted', ...assessed(own), laterReturn: assessed(state.review) };
    }
  }
}

const assessed = ({ at, selfAssessed, by: name }: ReviewRecord): { at: Date; by: Reviewer } => ({
  at,
  by: selfAssessed ? { kind: 'writer' } : { kind: 'instructor', name },
});

/**
 * Reads learners' memberships of open cohorts. It includes those who have left, because the instructor may still read
 * what they submitted there.
 */
const readMemberships = (ids: readonly string[]) =>
  database().membership.findMany({
    where: { accountId: { in: [...ids] }, role: 'learner', cohort: { archivedAt: null } },
    select: { accountId: true, cohortId: true, joinedAt: true, leftAt: true },
  });
