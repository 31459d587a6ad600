/**
 * An account's data, list by list, as its owner downloads it. Fields are named one by one, so that a new column is
 * never exported by accident.
 */
import { personalSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import {
  attempts,
  conversations,
  drafts,
  exams,
  parseJson,
  submissions,
  writings,
} from '#domain/work/summary/own-data.ts';
import { database } from '#server/database.ts';
import { adjustments, cohorts, examWindows, excusedLateness, homeworkDates } from './courses.ts';

type Rows = Promise<readonly object[]> | AsyncIterable<object>;

/** Each list is read when its function is called. */
export const ownLists: Readonly<Record<string, (viewer: Viewer) => Rows>> = {
  sessions: ({ id: accountId }) =>
    database().session.findMany({
      where: { accountId },
      select: { browser: true, startedAt: true, seenAt: true, endedAt: true, endsBy: true, provedAt: true },
    }),
  identities: ({ id: accountId }) =>
    database().identity.findMany({
      where: { accountId },
      select: { issuer: true, subject: true, email: true, directoryId: true, linkedAt: true, signedOnAt: true },
    }),
  cohorts,
  platformCourses: ({ id: accountId }) =>
    database().platformLearner.findMany({
      where: { accountId },
      select: {
        subject: true,
        course: { select: { title: true, platform: { select: { name: true } } } },
        // Without an override's points, which the platform may still be hiding from them.
        scores: { select: { column: { select: { title: true } }, points: true, outOf: true, state: true } },
      },
    }),
  tokens: ({ id: accountId }) =>
    database().personalToken.findMany({
      where: { accountId },
      select: { name: true, scope: true, createdAt: true, expiresAt: true, usedAt: true },
    }),
  erasureRequests: ({ id: accountId }) =>
    database().erasureRequest.findMany({
      where: { accountId },
      select: { askedAt: true, declinedAt: true, reason: true },
    }),
  rosterEntries: ({ id: accountId }) =>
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
  emails: ({ id: accountId }) =>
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
  unsentTexts: async ({ id: accountId }) =>
    (await database().standaloneDraft.findMany({ where: { accountId } })).map(({ text, savedAt, prose }) => ({
      of: text,
      savedAt,
      prose: parseJson(prose),
    })),
  savedRemarks: ({ id: accountId }) =>
    database().savedRemark.findMany({
      where: { accountId },
      orderBy: { savedAt: 'asc' },
      select: { text: true, savedAt: true },
    }),
  // `vignette` is the released key for the story.
  spottingAnswers: async ({ id: accountId }) =>
    (
      await database().spotting.findMany({
        where: { accountId },
        orderBy: { answeredAt: 'asc' },
        select: { story: true, picked: true, right: true, answeredAt: true },
      })
    ).map(({ story, ...answer }) => ({ vignette: story, ...answer })),
  wins: ({ id: accountId }) =>
    database().win.findMany({
      where: { accountId },
      orderBy: { firstWonAt: 'asc' },
      select: { kata: true, level: true, moves: true, moveCount: true, wonAt: true, firstWonAt: true },
    }),
  // Without their tokens: passing the file on must not share the links.
  recordsOfCompletion: ({ id: accountId }) =>
    database().completionRecord.findMany({
      where: { accountId },
      select: { name: true, evidence: true, issuedAt: true, withdrawnAt: true },
    }),
};

/** `incident` is the slug by which attempts and writings name it. */
async function personalIncidents({ id: accountId }: Viewer): Promise<object[]> {
  const rows = await database().ownIncident.findMany({ where: { accountId }, orderBy: { id: 'asc' } });
  return rows.map(({ id, title, url, createdAt }) => ({ incident: personalSlug(id), title, url, createdAt }));
}
