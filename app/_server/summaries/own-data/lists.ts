/**
 * An account's data, list by list, as its owner downloads it. Fields are named one by one, so that a new column is
 * never exported by accident.
 */
import { isConceptId } from '#content/concepts/concept.ts';
import { personalSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import type { Analysis } from '#content/katas/outage-postmortem/structure.ts';
import { decodeText } from '#contract/text/codec.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { nameOrErased } from '#domain/erasure/erased-name.ts';
import { withShownSteps } from '#domain/work/access/verdicts.ts';
import { decodeAnalysis } from '#domain/writing/texts.ts';
import type { Draft } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { adjustments, cohorts, examWindows, excusedLateness, homeworkDates } from './courses.ts';
import { exams } from './exams.ts';

type Rows = Promise<readonly object[]> | AsyncIterable<object>;

/** Each list is read when its function is called. `closed` are the slugs of the katas whose work is left out. */
export const ownLists: Readonly<Record<string, (accountId: string, closed?: string[]) => Rows>> = {
  sessions: (accountId) =>
    database().session.findMany({
      where: { accountId },
      select: { browser: true, startedAt: true, seenAt: true, endedAt: true, endsBy: true, provedAt: true },
    }),
  identities: (accountId) =>
    database().identity.findMany({
      where: { accountId },
      select: { issuer: true, subject: true, email: true, directoryId: true, linkedAt: true, signedOnAt: true },
    }),
  cohorts,
  platformCourses: (accountId) =>
    database().platformLearner.findMany({
      where: { accountId },
      select: {
        subject: true,
        course: { select: { title: true, platform: { select: { name: true } } } },
        // Without an override's points, which the platform may still be hiding from them.
        scores: { select: { column: { select: { title: true } }, points: true, outOf: true, state: true } },
      },
    }),
  tokens: (accountId) =>
    database().personalToken.findMany({
      where: { accountId },
      select: { name: true, scope: true, createdAt: true, expiresAt: true, usedAt: true },
    }),
  erasureRequests: (accountId) =>
    database().erasureRequest.findMany({
      where: { accountId },
      select: { askedAt: true, declinedAt: true, reason: true },
    }),
  rosterEntries: (accountId) =>
    database().invitation.findMany({
      where: { accountId },
      select: {
        cohort: { select: { name: true } },
        name: true,
        email: true,
        studentId: true,
        username: true,
        section: true,
      },
    }),
  emails: (accountId) =>
    database().mail.findMany({
      where: { OR: [{ accountId }, { invitation: { accountId } }] },
      select: { kind: true, email: true, state: true, createdAt: true, triedAt: true, problem: true },
    }),
  adjustments,
  excusedLateness,
  examWindows,
  homeworkDates,
  exams,
  attempts,
  drafts,
  submissions,
  writings,
  personalIncidents,
  conversations,
  unsentTexts: async (accountId) =>
    (await database().standaloneDraft.findMany({ where: { accountId } })).map(({ text, savedAt, prose }) => ({
      of: text,
      savedAt,
      prose: jsonOf(prose),
    })),
  savedRemarks: (accountId) =>
    database().savedRemark.findMany({
      where: { accountId },
      orderBy: { savedAt: 'asc' },
      select: { text: true, savedAt: true },
    }),
  // `vignette` is the released key for the story.
  spottingAnswers: async (accountId) =>
    (
      await database().spotting.findMany({
        where: { accountId },
        orderBy: { answeredAt: 'asc' },
        select: { story: true, picked: true, right: true, answeredAt: true },
      })
    ).map(({ story, ...answer }) => ({ vignette: story, ...answer })),
  wins: (accountId) =>
    database().win.findMany({
      where: { accountId },
      orderBy: { firstWonAt: 'asc' },
      select: { kata: true, level: true, moves: true, moveCount: true, wonAt: true, firstWonAt: true },
    }),
  // Without their tokens: passing the file on must not share the links.
  recordsOfCompletion: (accountId) =>
    database().completionRecord.findMany({
      where: { accountId },
      select: { name: true, evidence: true, issuedAt: true, withdrawnAt: true },
    }),
};

const jsonOf = (bytes: Uint8Array): unknown => JSON.parse(decodeText(bytes));

async function attempts(accountId: string): Promise<object[]> {
  const rows = await database().attempt.findMany({
    where: { accountId },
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

/** `incident` is the slug by which attempts and writings name it. */
async function personalIncidents(accountId: string): Promise<object[]> {
  const rows = await database().ownIncident.findMany({ where: { accountId }, orderBy: { id: 'asc' } });
  return rows.map(({ id, title, url, createdAt }) => ({ incident: personalSlug(id), title, url, createdAt }));
}

/** Sources and verdicts are large, so only this many are in memory at a time. */
const batch = 20;

async function* drafts(accountId: string, closed: string[] = []): AsyncIterable<object> {
  const owned = await database().attempt.findMany({
    where: { accountId, kata: { notIn: closed } },
    orderBy: { startedAt: 'asc' },
    select: { id: true },
  });
  for (const { id: attemptId } of owned)
    for (let after: number | undefined = 0; after !== undefined;) {
      const rows: Draft[] = await database().draft.findMany({
        where: { attemptId, revision: { gt: after } },
        orderBy: { revision: 'asc' },
        take: batch,
      });
      for (const { revision, savedAt, language, source, prose } of rows)
        yield { attemptId, revision, savedAt, language, source: decodeText(source), prose: prose && jsonOf(prose) };
      after = rows[batch - 1]?.revision;
    }
}

async function* submissions(accountId: string, closed: string[] = []): AsyncIterable<object> {
  const owned = await database().submission.findMany({
    where: { accountId, kata: { notIn: closed } },
    orderBy: { createdAt: 'asc' },
    select: { id: true },
  });
  for (let start = 0; start < owned.length; start += batch) {
    const rows = await database().submission.findMany({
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

/** Those on the account's own submissions. What it wrote as an instructor is about other people's work. */
async function conversations(accountId: string, closed: string[] = []): Promise<object[]> {
  const rows = await database().conversation.findMany({
    where: { submission: { accountId, kata: { notIn: closed } } },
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

async function writings(accountId: string): Promise<object[]> {
  const review = {
    createdAt: true,
    selfAssessed: true,
    outcome: true,
    marks: true,
    remarks: true,
    reasons: true,
  } as const;
  const rows = await database().writing.findMany({
    where: { accountId },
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
    text: row.kind === 'analysis' ? withConcepts(decodeAnalysis(row.text)) : jsonOf(row.text),
    reviews: row.reviews.map((one) => ({ ...one, reviewer: { name: nameOrErased(one.reviewer) } })),
  }));
}

/** The released format lists an analysis's concepts. */
const withConcepts = (analysis: Analysis): Analysis => ({
  ...analysis,
  concepts: analysis.concepts ?? analysis.claims?.filter(isConceptId) ?? [],
});
