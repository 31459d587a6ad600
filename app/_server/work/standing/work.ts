/** Reads the work behind a learner's standing and repetition, without any source or trace. */
import { earnedStages } from '#content/course/shares.ts';
import type { RuleWords } from '#content/kata-files/material.ts';
import { isOwnIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { standingOf } from '#content/standing/standard.ts';
import type { Standing } from '#content/standing/standing.ts';
import type { AttemptItem, Reviewer, WorkItem, SubmissionItem, WritingItem } from '#content/standing/work.ts';
import { usedMs } from '#contract/attempt/used-time.ts';
import { endOf } from '#domain/attempt/mode.ts';
import { maySeeOldWork, type Hiding } from '#domain/work/access/hiding.ts';
import { isOfCohort } from '#domain/work/access/reviewers.ts';
import { attemptFields } from '#domain/work/attempt/detail.ts';
import { summaryOf, rulesForUntitled } from '#domain/work/submission/gist.ts';
import {
  selfAcceptance,
  withMiss,
  writersState,
  writingState,
  type ReviewSummary,
} from '#domain/work/writing/state.ts';
import { decodeWriting } from '#domain/writing/texts.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { readWorkRows, type SubmissionRow, type WorkRows, type WritingRow } from './work-rows.ts';

export interface LearnerWork {
  /** Every attempt, oldest first, including those with nothing submitted. */
  attempts: readonly AttemptItem[];
  /** The submitted work, oldest first. */
  work: readonly WorkItem[];
}

/**
 * The caller must have checked the policy. `hidings` are the viewer's, which a page must give if it shows headlines or
 * sentences. Hidden work comes without its broken rule and its sentence.
 */
export const selectLearnerWork = async ({ id }: { id: string }, hidings?: readonly Hiding[]): Promise<LearnerWork> =>
  learnerWorkOf(id, await readWorkRows(id, null), hidings);

/** A learner's own work on one kata, which is all that its grade rests on. */
export const selectKataWork = async ({ id }: { id: string }, kata: string): Promise<LearnerWork> =>
  learnerWorkOf(id, await readWorkRows(id, kata));

/** `id` is the learner's. */
export async function learnerWorkOf(id: string, read: WorkRows, hidings?: readonly Hiding[]): Promise<LearnerWork> {
  const { submissions, writings, attempts: rows } = read;
  const attempts = rows.map(attemptItem);
  const memberships = writings.length === 0 ? [] : await readMemberships(id);
  const today = await rulesForUntitled(submissions);
  const byId = new Map(attempts.map((attempt) => [attempt.id, attempt]));
  const cohortsOf = (row: WritingRow): string[] =>
    memberships
      .filter((one) => isOfCohort(one, row) && (!isOwnIncident(row.incident) || one.cohortId === row.setBy))
      .map(({ cohortId }) => cohortId);
  const hiding = hidings ?? openFromMemory(attempts);
  const work = [
    ...submissions.map((row) => submissionItem(row, byId.get(row.attemptId)!, hiding, today[row.kata])),
    ...writings.map((row) => writingItem(row, row.attemptId ? byId.get(row.attemptId)! : null, cohortsOf(row), hiding)),
  ];
  return { attempts, work: work.sort((a, b) => a.at.getTime() - b.at.getTime()) };
}

/** A standing is never stored, but computed each time. */
export const selectStanding = async (learner: { id: string }): Promise<Standing> =>
  standingOf((await selectLearnerWork(learner)).work);

/** The open from-memory attempts. While one is open, we withhold what broke in the kata's other attempts. */
const openFromMemory = (attempts: readonly AttemptItem[]): Hiding[] =>
  attempts
    .filter(({ mode, end }) => mode === 'from-memory' && end === null)
    .map(({ kata, id, startedAt }) => ({ kind: 'from-memory', kata, attempt: id, since: startedAt }));

const attemptItem = (row: Attempt): AttemptItem => ({
  ...attemptFields(row),
  endedAt: row.endedAt,
  end: row.end && endOf(row.end),
  ...(row.standardDeadlineAt && { standardDeadlineAt: row.standardDeadlineAt }),
});

function submissionItem(
  { attemptId: _attemptId, unfinished, stages, steps: checks, lead, gainedStep, ...row }: SubmissionRow,
  attempt: AttemptItem,
  hidings: readonly Hiding[],
  rules: readonly RuleWords[] | undefined,
): SubmissionItem {
  const hidden = maySeeOldWork(hidings, { kata: row.kata, attempt: attempt.id }).kind === 'denied';
  // Only a verdict that did not pass has a headline.
  const outcome = row.outcome === 'failed' || row.outcome === 'crashed' ? row.outcome : null;
  const gist = { outcome, part: row.part, unfinished, stages, steps: checks, lead };
  const { shown, headway, steps, summary } = summaryOf(gist, rules);
  const held = outcome === null ? 0 : earnedStages(row.kata, stages ?? []);
  return {
    kind: 'submission',
    ...row,
    ...((shown === 'right-so-far' || shown === 'not-started') && { unfinished: shown }),
    ...(headway && { headway }),
    ...(steps && { steps }),
    ...(gainedStep && { gainedStep }),
    ...(held > 0 && { held }),
    headline: hidden ? null : (summary ?? row.headline),
    attempt,
    usedMs: usedMs(attempt, row.at),
  };
}

function sentenceOf(base64: string): string | null {
  const text = decodeWriting('explanation', Buffer.from(base64, 'base64'));
  return text.kind === 'explanation' ? text.sentence : null;
}

function writingItem(
  row: WritingRow,
  attempt: AttemptItem | null,
  cohortIds: readonly string[],
  hidings: readonly Hiding[],
): WritingItem {
  const { id, kind, kata, incident, words, createdAt: at } = row;
  const hidden = maySeeOldWork(hidings, { kata, attempt: null }).kind === 'denied';
  const sentence = row.text === null || hidden ? null : sentenceOf(row.text);
  const used = attempt && usedMs(attempt, at);
  const reviews = row.reviews
    .filter(({ selfAssessed }) => !selfAssessed)
    .map((one) => ({
      ...assessed({ ...one, at: new Date(one.at) }),
      outcome: one.outcome,
      cohortIds: one.cohortIds,
      marks: one.marks ?? undefined,
    }));
  return {
    kind,
    id,
    kata,
    incident,
    ...(row.sameAs !== null && { sameAs: row.sameAs }),
    attempt,
    at,
    usedMs: used,
    words,
    sentence,
    review: reviewOf(row, cohortIds),
    reviews,
  };
}

function reviewOf(row: WritingRow, cohortIds: readonly string[]): WritingItem['review'] {
  const reviews = row.reviews.map((review) => ({ ...review, at: new Date(review.at) }));
  const state = withMiss(writingState(row.complete, reviews), row.miss, cohortIds.length > 0);
  switch (state.kind) {
    case 'incomplete':
    case 'missed':
      return { kind: state.kind };
    case 'waiting':
      return { kind: 'waiting', for: cohortIds.length > 0 ? 'instructor' : 'writer' };
    case 'accepted': {
      const alsoReturned = writersState(row.complete, reviews, cohortIds).kind === 'returned';
      return { kind: 'accepted', ...assessed(state.review), ...(alsoReturned && { alsoReturned }) };
    }
    case 'returned': {
      const own = selfAcceptance(reviews);
      return own === undefined
        ? { kind: 'returned', ...assessed(state.review) }
        : { kind: 'accepted', ...assessed(own), alsoReturned: true };
    }
  }
}

const assessed = ({ at, selfAssessed, by: name }: ReviewSummary): { at: Date; by: Reviewer } => ({
  at,
  by: selfAssessed ? { kind: 'writer' } : { kind: 'instructor', name },
});

/**
 * Reads a learner's memberships of open cohorts. It includes those they left, because the instructor may still read
 * what they submitted there.
 */
const readMemberships = (accountId: string) =>
  database().membership.findMany({
    where: { accountId, role: 'learner', cohort: { archivedAt: null } },
    select: { cohortId: true, joinedAt: true, leftAt: true },
  });
