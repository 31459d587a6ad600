/**
 * A viewer's own work, list by list, as they download it. Fields are named one by one, so that a new column is never
 * exported by accident.
 */
import { isConceptId } from '#content/concepts/concept.ts';
import type { Analysis } from '#content/katas/outage-postmortem/structure.ts';
import { decodeText } from '#contract/text/codec.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { nameOrErased } from '#domain/erasure/erased-name.ts';
import { decodeAnalysis } from '#domain/writing/texts.ts';
import type { Attempt, Draft } from '#prisma/generated/client.ts';
import { closingHidings, hidingOfAll } from '../access/hiding.ts';
import { listHidings } from '../access/read-hidings.ts';
import type { Viewer } from '../access/reader.ts';
import { withShownSteps } from '../access/verdicts.ts';

/** Matches the viewer's work that no hiding closes. The site refuses a download while one covers every kata. */
async function openWork(viewer: Viewer): Promise<{ accountId: string; kata: { notIn: string[] } }> {
  const hidings = closingHidings(await listHidings(viewer));
  if (hidingOfAll(hidings)) throw new Error('A hiding closes the download.');
  return { accountId: viewer.id, kata: { notIn: hidings.map(({ kata }) => kata) } };
}

export const parseJson = (bytes: Uint8Array): unknown => JSON.parse(decodeText(bytes));

export async function attempts(viewer: Viewer): Promise<object[]> {
  const rows = await viewer.database.attempt.findMany({
    where: { accountId: viewer.id },
    orderBy: { startedAt: 'asc' },
    select: {
      id: true,
      kata: true,
      incident: true,
      number: true,
      mode: true,
      startedAt: true,
      deadlineAt: true,
      endedAt: true,
      end: true,
      keyShownAt: true,
      grants: { select: { minutes: true, grantedAt: true } },
      hintUses: { select: { hint: true, openedAt: true } },
    },
  });
  return rows.map((row) => ({ ...row, mode: modeOf(row.mode) }));
}

/** Sittings and trials. The other lists hold their times and work. Room codes and the ids of sessions stay out. */
export async function exams(viewer: Viewer): Promise<object[]> {
  const rows = await viewer.database.attempt.findMany({
    where: { accountId: viewer.id, examCohortId: { not: null } },
    orderBy: { startedAt: 'asc' },
    select: {
      id: true,
      examCohort: { select: { name: true } },
      kata: true,
      sitting: true,
      hintsOff: true,
      standardDeadlineAt: true,
      browsers: { orderBy: { arrivedAt: 'asc' }, select: { arrivedAt: true, seenAt: true } },
    },
  });
  return rows.map(({ id, examCohort, ...row }) => ({ attemptId: id, cohort: examCohort, ...row }));
}

/** Sources and verdicts are large, so only this many are in memory at a time. */
const batch = 20;

export async function* drafts(viewer: Viewer): AsyncIterable<object> {
  const owned = await viewer.database.attempt.findMany({
    where: await openWork(viewer),
    orderBy: { startedAt: 'asc' },
    select: { id: true },
  });
  for (const { id: attemptId } of owned)
    for (let after: number | undefined = 0; after !== undefined;) {
      const rows: Draft[] = await viewer.database.draft.findMany({
        where: { attemptId, revision: { gt: after } },
        orderBy: { revision: 'asc' },
        take: batch,
      });
      for (const { revision, savedAt, language, source, prose } of rows)
        yield { attemptId, revision, savedAt, language, source: decodeText(source), prose: prose && parseJson(prose) };
      after = rows[batch - 1]?.revision;
    }
}

export async function* submissions(viewer: Viewer): AsyncIterable<object> {
  const owned = await viewer.database.submission.findMany({
    where: await openWork(viewer),
    orderBy: { createdAt: 'asc' },
    select: { id: true },
  });
  for (let start = 0; start < owned.length; start += batch) {
    const rows = await viewer.database.submission.findMany({
      where: { id: { in: owned.slice(start, start + batch).map(({ id }) => id) } },
      orderBy: { createdAt: 'asc' },
      select: {
        id: true,
        attemptId: true,
        kata: true,
        createdAt: true,
        by: true,
        language: true,
        pastedPercent: true,
        source: true,
        verdict: true,
        attempt: { select: { mode: true } },
      },
    });
    for (const { attempt, ...row } of rows)
      yield { ...row, source: decodeText(row.source), verdict: withShownSteps(row.verdict, attempt) };
  }
}

/** The results that count for an assignment in place of a verdict. Its id stays out, because that names its kata. */
export async function regradedResults(viewer: Viewer): Promise<object[]> {
  const rows = await viewer.database.regradeResult.findMany({
    where: { accountId: viewer.id, effect: { not: null }, submission: await openWork(viewer) },
    orderBy: [{ regradeId: 'asc' }, { submissionId: 'asc' }],
    select: {
      submissionId: true,
      outcome: true,
      held: true,
      version: true,
      rule: true,
      message: true,
      regrade: { select: { cohort: { select: { name: true } }, appliedAt: true } },
    },
  });
  return rows.map(({ regrade, ...row }) => ({ ...regrade, ...row }));
}

/** Those on the account's own submissions. What it wrote as an instructor is about other people's work. */
export async function conversations(viewer: Viewer): Promise<object[]> {
  const rows = await viewer.database.conversation.findMany({
    where: { submission: await openWork(viewer) },
    orderBy: { id: 'asc' },
    select: {
      submissionId: true,
      line: true,
      execution: true,
      step: true,
      waitingSince: true,
      cohort: { select: { name: true } },
      comments: {
        orderBy: { createdAt: 'asc' },
        select: { createdAt: true, author: { select: { name: true } }, text: true },
      },
    },
  });
  return rows.map((row) => ({
    ...row,
    comments: row.comments.map((one) => ({ ...one, author: { name: nameOrErased(one.author) } })),
  }));
}

export async function writings(viewer: Viewer): Promise<object[]> {
  const review = {
    createdAt: true,
    selfAssessed: true,
    outcome: true,
    marks: true,
    remarks: true,
    reasons: true,
  } as const;
  const rows = await viewer.database.writing.findMany({
    where: await openWork(viewer),
    orderBy: { createdAt: 'asc' },
    select: {
      id: true,
      attemptId: true,
      kind: true,
      kata: true,
      incident: true,
      createdAt: true,
      text: true,
      reviews: { orderBy: { createdAt: 'asc' }, select: { ...review, reviewer: { select: { name: true } } } },
    },
  });
  return rows.map((row) => ({
    ...row,
    text: row.kind === 'analysis' ? withConcepts(decodeAnalysis(row.text)) : parseJson(row.text),
    reviews: row.reviews.map((one) => ({ ...one, reviewer: { name: nameOrErased(one.reviewer) } })),
  }));
}

/** The released format lists an analysis's concepts. */
const withConcepts = (analysis: Analysis): Analysis => ({
  ...analysis,
  concepts: analysis.concepts ?? analysis.claims?.filter(isConceptId) ?? [],
});

/** Which exams the viewer has started, also in cohorts that they have left. */
export const listOwnSittings = ({ database, id }: Viewer): Promise<Pick<Attempt, 'examCohortId' | 'assignment'>[]> =>
  database.attempt.findMany({
    where: { accountId: id, sitting: { not: null } },
    select: { examCohortId: true, assignment: true },
  });
