/** Exports a user's own account and work as one JSON file. */
import { findAssignment } from '#content/course/course.ts';
import { shownTitle } from '#content/course/exam.ts';
import { personalSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { now } from '#domain/clock.ts';
import { awaitsOthers, closingHidings, hidesReason, hidingOfAll, howLong } from '#domain/work/access/hiding.ts';
import { isKnown, listMemberships, ownCourses } from '#domain/work/access/own-courses.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import {
  attempts,
  conversations,
  drafts,
  exams,
  listOwnSittings,
  parseJson,
  regradedResults,
  submissions,
  writings,
} from '#domain/work/summary/own-data.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { selectKatas } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { overLimit } from '#server/requests/limit/over-limit.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { textStream } from '../export/exported-file.ts';

export type OwnData =
  | { kind: 'file'; body: ReadableStream<Uint8Array> }
  | { kind: 'refused'; status: 409 | 429; message: string };

/** Why the download is unavailable for now, or null. The file would hold work that is hidden. */
export async function whyNoDownload(viewer: Viewer): Promise<string | null> {
  const hiding = hidingOfAll(await listHidings(viewer));
  if (hiding === undefined) return null;
  return hiding.kind === 'from-memory'
    ? 'You can download your data once your from-memory attempt has ended.'
    : `You can’t download your data ${howLong(hiding)}.`;
}

/** Streams the file, since a term's drafts and verdicts can take hundreds of megabytes. */
export async function exportOwnData(actor: Actor): Promise<OwnData> {
  const viewer = asViewer(actor);
  const message = await whyNoDownload(viewer);
  if (message !== null) return { kind: 'refused', status: 409, message };
  const tooMany = await overLimit('ownData', actor.id);
  if (tooMany !== null) return { ...tooMany, status: 429 };
  return { kind: 'file', body: textStream(filePieces(viewer)) };
}

/** One row per line. A release may be weeks away, so its exam withholds only that kata's work. */
async function* filePieces(viewer: Viewer): AsyncGenerator<string, void> {
  const account = await database().account.findUniqueOrThrow({
    where: { id: viewer.id },
    select: { name: true, email: true, emailConfirmedAt: true, mailNotices: true, operator: true, createdAt: true },
  });
  yield `{\n"exportedAt": ${JSON.stringify(now())},\n"account": ${JSON.stringify(account)}`;
  const hidings = (await listHidings(viewer)).filter(awaitsOthers);
  const notes = hidings.map((one) => `Drafts, submissions and comments on one kata are left out ${howLong(one)}.`);
  if (notes.length > 0) yield `,\n"withheld": ${JSON.stringify(notes)}`;
  for (const [name, read] of Object.entries(ownLists)) {
    yield `,\n"${name}": [`;
    let separator = '\n';
    for await (const row of await read(viewer)) {
      yield separator + JSON.stringify(row);
      separator = ',\n';
    }
    yield '\n]';
  }
  yield '\n}\n';
}

/** The people who can erase an account. Only their names: an email address is half of a sign-in. */
export async function listOperatorNames(): Promise<string[]> {
  const operators = await database().account.findMany({
    where: { operator: true, removedAt: null },
    orderBy: { createdAt: 'asc' },
    select: { name: true },
  });
  return operators.map(({ name }) => name);
}

type Rows = Promise<readonly object[]> | AsyncIterable<object>;

/** Each list is read when its function is called. It names its fields, so that no new column is exported by accident. */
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
      where: { OR: [{ accountId }, { accountId: null, invitation: { accountId } }] },
      select: {
        subject: true,
        droppedAt: true,
        course: { select: { title: true, platform: { select: { name: true } } } },
        // Without an override's points, which the platform may still be hiding from them.
        scores: { select: { column: { select: { title: true } }, points: true, outOf: true, state: true } },
      },
    }),
  staffRequests: ({ id: accountId }) =>
    database().staffRequest.findMany({
      where: { accountId },
      select: { cohort: { select: { name: true } }, declinedAt: true },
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
  regradedResults,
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
      where: { accountId, track: null },
      select: { name: true, evidence: true, issuedAt: true, withdrawnAt: true },
    }),
  trackRecords: ({ id: accountId }) =>
    database().completionRecord.findMany({
      where: { accountId, track: { not: null } },
      select: { track: true, name: true, evidence: true, issuedAt: true, withdrawnAt: true },
    }),
};

/** `incident` is the slug by which attempts and writings name it. */
async function personalIncidents({ id: accountId }: Viewer): Promise<object[]> {
  const rows = await database().ownIncident.findMany({ where: { accountId }, orderBy: { id: 'asc' } });
  return rows.map(({ id, title, url, createdAt }) => ({ incident: personalSlug(id), title, url, createdAt }));
}

interface Named {
  /** Null while it is secret. */
  kata: string | null;
  title: string;
}

/**
 * Names the assignments of the account's cohorts. One that keeps its kata secret appears by its title alone. A removed
 * exam stays secret too, because it may be restored.
 */
async function selectNaming(viewer: Viewer): Promise<(cohortId: string, id: string) => Named> {
  const [rows, sittings, katas, courses] = await Promise.all([
    database().assignment.findMany({ where: { cohort: { memberships: { some: { accountId: viewer.id } } } } }),
    listOwnSittings(viewer),
    selectKatas({ id: viewer.id, operator: false }),
    listMemberships(viewer).then(ownCourses),
  ]);
  return (cohortId, id) => {
    const row = rows.find((one) => one.cohortId === cohortId && one.id === id);
    const course = courses.find(({ enrolment }) => enrolment.cohortId === cohortId);
    const assignment = course && findAssignment(course, id);
    const kata = assignment?.kata ?? row?.kata ?? id;
    if (course && assignment && !isKnown({ course, assignment }))
      return { kata: null, title: shownTitle(assignment, course, course.enrolment, now().getTime()) };
    if (isOwnKata(kata) && !katas.find(kata))
      return { kata: null, title: (row?.examMinutes && row.title) || 'An assignment' };
    if (!row?.title) return { kata, title: katas.titleOf(kata) };
    const hasSat = sittings.some((one) => one.examCohortId === cohortId && one.assignment === id);
    return { kata: row.examMinutes === null || row.examNamed || hasSat ? kata : null, title: row.title };
  };
}

const about = { cohortId: true, assignment: true } as const;

/** Replaces each row's assignment, whose id names the kata. */
async function named(viewer: Viewer, rows: readonly { cohortId: string; assignment: string }[]): Promise<object[]> {
  const nameAssignment = await selectNaming(viewer);
  return rows.map(({ cohortId, assignment, ...row }) => ({ ...row, ...nameAssignment(cohortId, assignment) }));
}

const cohort = { select: { name: true, timeZone: true } } as const;

/** A reason may describe the work, so those on hidden katas are withheld with it. */
async function adjustments(viewer: Viewer): Promise<object[]> {
  const rows = await database().adjustment.findMany({
    where: { accountId: viewer.id },
    orderBy: [{ createdAt: 'asc' }, { id: 'asc' }],
    select: { cohort, ...about, points: true, outOf: true, exempt: true, due: true, reason: true, createdAt: true },
  });
  const closed = closingHidings(await listHidings(viewer));
  const nameAssignment = await selectNaming(viewer);
  const isClosed = ({ cohortId, assignment }: (typeof rows)[number]): boolean =>
    closed.some(({ kata }) => assignment.startsWith(kata)) || hidesReason(closed, nameAssignment(cohortId, assignment));
  return named(
    viewer,
    rows.map((row) => ({ ...row, reason: isClosed(row) ? null : row.reason })),
  );
}

async function excusedLateness(viewer: Viewer): Promise<object[]> {
  const rows = await database().excuse.findMany({
    where: { accountId: viewer.id },
    select: { cohort: { select: { name: true } }, ...about, excusedAt: true },
  });
  return named(viewer, rows);
}

/** The rows that fit the released list of exams' windows. */
const spans = { opens: { not: null }, due: null, closes: { not: null } };

async function examWindows(viewer: Viewer): Promise<object[]> {
  const rows = await database().otherWindow.findMany({
    where: { accountId: viewer.id, ...spans },
    orderBy: [{ opens: 'asc' }, { id: 'asc' }],
    select: { cohort, ...about, opens: true, closes: true, sitting: true },
  });
  return named(viewer, rows);
}

async function homeworkDates(viewer: Viewer): Promise<object[]> {
  const rows = await database().otherWindow.findMany({
    where: { accountId: viewer.id, NOT: spans },
    orderBy: { id: 'asc' },
    select: { cohort, ...about, opens: true, due: true, closes: true },
  });
  return named(viewer, rows);
}

async function cohorts(viewer: Viewer): Promise<object[]> {
  const nameAssignment = await selectNaming(viewer);
  const rows = await database().membership.findMany({
    where: { accountId: viewer.id },
    select: {
      cohortId: true,
      cohort: { select: { name: true } },
      role: true,
      joinedAt: true,
      leftAt: true,
      sharesSince: true,
      gradesStaySince: true,
      finalGrades: true,
      extraPercent: true,
      extraMinutes: true,
    },
  });
  return rows.map(({ cohortId, ...row }) => ({
    ...row,
    finalGrades: row.finalGrades && withoutSecrets(row.finalGrades, (id) => nameAssignment(cohortId, id)),
  }));
}

/** A grade's place in the list and its number of stages would also give the kata away. */
function withoutSecrets(stored: Prisma.JsonValue, nameAssignment: (id: string) => Named): object {
  const final = stored as { grades: { assignment?: string; kata: string; title: string }[] };
  const isSecret = ({ assignment, kata }: (typeof final.grades)[number]) =>
    nameAssignment(assignment ?? kata).kata === null;
  const secret = final.grades
    .filter(isSecret)
    .map((grade) => ({ ...grade, assignment: null, kata: null, shares: null }))
    .toSorted((one, other) => one.title.localeCompare(other.title));
  return { ...final, grades: [...final.grades.filter((grade) => !isSecret(grade)), ...secret] };
}
