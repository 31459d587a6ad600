/** Reads texts with their reviews, cohorts and state. A text that answers a return is a new version of the returned one. */
import { marksSchema, type Rubric } from '#content/prose/rubric.ts';
import type { StandaloneText } from '#contract/attempt/draft.ts';
import { ms, uuids } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { decodeWriting, type WritingText } from '#domain/writing/texts.ts';
import { countWrittenClaims } from '#domain/writing/written-claims.ts';
import { Prisma, type Attempt, type Writing } from '#prisma/generated/client.ts';
import { isTextShared } from '../access/content.ts';
import { maySeeOldWork } from '../access/hiding.ts';
import { knowsIncident } from '../access/private-work.ts';
import { listHidings } from '../access/read-hidings.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import { reviewingCohorts, type ReviewingCohort } from '../access/reviewers.ts';
import { seesAllWork } from '../access/sharing.ts';
import { hidingOfText, visibilityOfWriting, type WritingHead } from '../access/visibility.ts';
import { remarksSchema, withMiss, writersState, type ReviewDetail, type WritingState } from './state.ts';

const { sql } = Prisma;

/** What all versions of a writer's text have in common. An explanation has no attempt. */
export type Subject = Pick<Writing, 'kind' | 'kata' | 'incident' | 'attemptId'>;

/** Whether `v` is a version of the text `w`, or `w` itself. */
export const isVersion = sql`(v."accountId" = w."accountId" and v.kind = w.kind and v.kata = w.kata
  and v.incident is not distinct from w.incident and v."attemptId" is not distinct from w."attemptId")`;

export interface WritingRow extends Subject, Pick<Writing, 'id' | 'words' | 'createdAt'> {
  state: WritingState;
  /** It belongs to an open cohort, even if its writer has left. */
  hasReviewer: boolean;
}

export interface Version extends WritingRow, Pick<Writing, 'accountId' | 'complete' | 'miss'> {
  writer: string;
  /** The attempt in which the first version was written. */
  attempt: (Pick<Attempt, 'mode' | 'examCohortId'> & { startedMs: number; limitMs: number | null }) | null;
  /** Oldest first. */
  reviews: ReviewDetail[];
  cohorts: ReviewingCohort[];
  /** The viewer instructs one of its cohorts. */
  instructs: boolean;
  /** Each of the viewer's reviews has a draft of its own, so that a late tab cannot bring back one that was sent. */
  nextReview: Extract<StandaloneText, { kind: 'review' | 'review-again' }>;
}

interface StoredVersion extends Omit<Version, 'state' | 'hasReviewer' | 'reviews' | 'instructs' | 'nextReview'> {
  reviews: (Omit<ReviewDetail, 'at'> & { at: string; reviewerId: string | null })[];
}

/** Oldest first. `condition` is on the text `w`. An exam's window may have cut its attempt's limit short. */
async function readTextVersions(viewer: Viewer, condition: Prisma.Sql): Promise<Version[]> {
  const rows = await viewer.select<StoredVersion[]>`
    select w.id, w."accountId", kind::text, kata, incident, "attemptId", words, complete, miss::text, "createdAt",
      (select name from "Account" where id = w."accountId") as writer, ${reviewingCohorts(viewer)} as cohorts,
      (select json_build_object('mode', replace(mode::text, '-', '_'), 'examCohortId', "examCohortId",
          'startedMs', ${ms('"startedAt"')}, 'limitMs', case when "examCohortId" is not null and "deadlineAt" is not null
            then ${ms('"deadlineAt" - "startedAt"')} else "limitSeconds" * 1000::float8 end)
        from "Attempt" where id = w."attemptId") as attempt,
      to_json(array(
        select json_build_object('id', r.id, 'outcome', outcome, 'selfAssessed', "selfAssessed",
          'cohortIds', coalesce("cohortIds", '{}'), 'reasons', reasons, 'at', r."createdAt", 'marks', marks, 'remarks', remarks,
          'reviewerId', "reviewerId", 'by', coalesce(reviewer.name, ${erasedName}))
        from "Review" r left join "Account" reviewer on reviewer.id = "reviewerId"
        where "writingId" = w.id order by r."createdAt", r.id)) as reviews
    from "Writing" w where ${condition} order by "createdAt", id`;
  return rows.map((row) => parseVersion(viewer, row));
}

function parseVersion(viewer: Viewer, row: StoredVersion): Version {
  const reviews = row.reviews.map(({ at, marks, remarks, reviewerId: _reviewerId, ...review }) => ({
    ...review,
    at: new Date(at),
    marks: marksSchema.parse(marks),
    remarks: remarksSchema.parse(remarks),
  }));
  const hasReviewer = row.cohorts.length > 0;
  const last = row.reviews.findLast(({ reviewerId }) => reviewerId === viewer.id);
  return {
    ...row,
    reviews,
    state: withMiss(writersState(row.complete, reviews, idList(row.cohorts)), row.miss, hasReviewer),
    hasReviewer,
    instructs: row.cohorts.some(({ taught }) => taught),
    nextReview: last ? { kind: 'review-again', review: last.id } : { kind: 'review', writing: row.id },
  };
}

export const idList = (rows: readonly { id: string }[]): string[] => rows.map(({ id }) => id);

const hasSubject = (accountId: string, { kind, kata, incident, attemptId }: Partial<Subject>): Prisma.Sql =>
  sql`w."accountId" = ${accountId}::uuid
    ${kind === undefined ? Prisma.empty : sql`and kind = ${kind}::"WritingKind"`}
    ${kata === undefined ? Prisma.empty : sql`and kata = ${kata}`}
    ${incident === undefined ? Prisma.empty : sql`and incident is not distinct from ${incident}`}
    ${attemptId === undefined ? Prisma.empty : sql`and "attemptId" is not distinct from ${attemptId}::uuid`}`;

/** The viewer's writings, or those of an `owner` who shares all their work with the viewer. Newest first. */
export async function listWritings(
  viewer: Viewer,
  { owner = viewer.id, ...subject }: Partial<Subject> & { owner?: string } = {},
): Promise<WritingRow[]> {
  if (owner !== viewer.id && !(await seesAllWork(viewer, owner))) return [];
  const isShared = owner === viewer.id ? Prisma.empty : sql`and ${isTextShared(viewer)}`;
  const [versions, hidings] = await Promise.all([
    readTextVersions(viewer, sql`${hasSubject(owner, subject)} ${isShared}`),
    listHidings(viewer),
  ]);
  // A state holds its reviewer's reasons, which may retell an own incident.
  const known = await Promise.all(versions.map(async (one) => owner === viewer.id || knowsIncident(viewer, one)));
  return versions
    .filter(
      ({ kata, attemptId: attempt }, index) =>
        known[index] && maySeeOldWork(hidings, { kata, attempt }).kind === 'allowed',
    )
    .map(writingRow)
    .reverse();
}

export function writingRow({
  id,
  kind,
  kata,
  incident,
  attemptId,
  words,
  createdAt,
  state,
  hasReviewer,
}: Version): WritingRow {
  return { id, kind, kata, incident, attemptId, words, createdAt, state, hasReviewer };
}

/** Null unless the viewer wrote this text. */
export const selectOwnSubject = (viewer: Viewer, id: string): Promise<Subject | null> =>
  viewer.database.writing.findUnique({
    where: { id, accountId: viewer.id },
    select: { kind: true, kata: true, incident: true, attemptId: true },
  });

export type LatestVersion = Pick<Version, 'id'> & { state: Pick<WritingState, 'kind'> };

/** Of the viewer's own text; null before the first version. An unfinished one replaces no finished one. */
export async function selectLatestVersion(viewer: Viewer, subject: Subject): Promise<LatestVersion | null> {
  const versions = await readTextVersions(viewer, hasSubject(viewer.id, subject));
  const latest = versions.findLast(({ complete }) => complete) ?? versions.at(-1);
  return latest ? { id: latest.id, state: { kind: latest.state.kind } } : null;
}

/** The cohorts that review the viewer's analyses of an incident, or would review the next, and whether one was accepted. */
export async function selectIncidentReviews(viewer: Viewer, kata: string, incident: string) {
  const [texts, [next]] = await Promise.all([
    readTextVersions(viewer, hasSubject(viewer.id, { kind: 'analysis', kata, incident })),
    viewer.select<[{ cohorts: ReviewingCohort[] }]>`select ${reviewingCohorts(viewer)} as cohorts
      from (values (${viewer.id}::uuid, ${incident}::text, ${now()}::timestamptz)) as w ("accountId", incident, "createdAt")`,
  ]);
  const cohortIds = [...new Set([...texts, next].flatMap(({ cohorts }) => idList(cohorts)))];
  const states = texts.map(({ complete, reviews }) => writersState(complete, reviews, cohortIds));
  return { cohortIds, isAccepted: states.some((state) => state.kind === 'accepted' && !state.review.selfAssessed) };
}

/** When the viewer submitted each of their texts. */
export const listWritingTimes = (viewer: Viewer): Promise<Pick<Writing, 'createdAt'>[]> =>
  viewer.database.writing.findMany({ where: { accountId: viewer.id }, select: { createdAt: true } });

/** A version among the others of its text, which are oldest first. The viewer may not see all of those. */
interface History {
  version: Version;
  earlier: Version[];
  /** Those that replace it. */
  later: Version[];
  /** Its cohorts that see none of the later ones. None sees a version that its writer submitted after leaving. */
  newestIn: ReviewingCohort[];
}

/** In the order of `wanted`, without those that name no text. */
async function readHistories(viewer: Viewer, wanted: readonly string[]): Promise<History[]> {
  const all = await readTextVersions(
    viewer,
    sql`w.id = any(array(select v.id from "Writing" w join "Writing" v on ${isVersion} where w.id = any(${uuids(wanted)})))`,
  );
  const textKey = ({ accountId, kind, kata, incident, attemptId }: Version) =>
    [accountId, kind, kata, incident, attemptId].join();
  const byText = Map.groupBy(all, textKey);
  return wanted.flatMap((id) => {
    const version = all.find((one) => one.id === id.toLowerCase());
    if (version === undefined) return [];
    const versions = byText.get(textKey(version))!;
    const later = versions.filter(({ complete, createdAt }) => complete && createdAt > version.createdAt);
    const replacedIn = later.flatMap(({ cohorts }) => idList(cohorts));
    const newestIn = version.cohorts.filter((cohort) => !replacedIn.includes(cohort.id));
    return { version, earlier: versions.slice(0, versions.indexOf(version)), later, newestIn };
  });
}

/** The decoded texts of these versions, by id. */
export async function readTexts(viewer: Viewer, seen: readonly Seen<WritingHead>[]): Promise<Map<string, WritingText>> {
  const rows = await viewer.database.writing.findMany({
    where: { id: { in: idList(seen) } },
    select: { id: true, kind: true, text: true },
  });
  return new Map(rows.map(({ id, kind, text }) => [id, decodeWriting(kind, text)]));
}

const isShown = async (viewer: Viewer, { id }: Version): Promise<boolean> =>
  (await visibilityOfWriting(viewer, id)).kind === 'shown';

/** `followedBy` is the newest of the later versions that the viewer may see. */
export async function selectVersion(viewer: Viewer, seen: Seen<WritingHead>) {
  const [[history], texts] = await Promise.all([readHistories(viewer, [seen.id]), readTexts(viewer, [seen])]);
  const { version, later, newestIn } = history!;
  return { ...version, text: texts.get(seen.id)!, newestIn, followedBy: await newestShown(viewer, later) };
}

/** A former learner's cohort sees their versions only up to the day they left. */
async function newestShown(viewer: Viewer, later: readonly Version[]): Promise<string | null> {
  const last = later.at(-1);
  if (last && (await isShown(viewer, last))) return last.id;
  let newest: string | null = null;
  for (const version of later.slice(0, -1)) {
    if (!(await isShown(viewer, version))) break;
    newest = version.id;
  }
  return newest;
}

export type EarlierVersion = Pick<Version, 'id' | 'createdAt' | 'reviews'> & { text: WritingText };

/** Newest first. */
export async function listEarlierVersions(viewer: Viewer, seen: Seen<WritingHead>): Promise<EarlierVersion[]> {
  const [history] = await readHistories(viewer, [seen.id]);
  const earlier = history!.earlier.filter(({ createdAt }) => createdAt < seen.createdAt) as Seen<Version>[];
  // A former learner may have written the first ones before they joined.
  while (earlier[0] && !(await isShown(viewer, earlier[0]))) earlier.shift();
  const texts = await readTexts(viewer, earlier);
  return earlier.map(({ id, createdAt, reviews }) => ({ id, createdAt, reviews, text: texts.get(id)! })).reverse();
}

export interface Judged extends Version {
  /** The cohorts whose points the viewer's review would decide. */
  cohortIds: string[];
  earlierReviews: ReviewDetail[];
  /** The id of the newest version that the viewer reviews. */
  newest: string;
}

/** Those of the texts that the viewer wrote or reviews, in the order of `wanted`. A hiding does not stop a judgement. */
export async function listJudged(viewer: Viewer, wanted: readonly string[]): Promise<Judged[]> {
  return (await readHistories(viewer, wanted))
    .filter(({ version }) => version.accountId === viewer.id || version.instructs)
    .map(({ version, earlier, later, newestIn }): Judged => ({
      ...version,
      cohortIds: idList(newestIn.filter(({ taught }) => taught)),
      earlierReviews: earlier.flatMap(({ reviews }) => reviews),
      newest: later.findLast(({ instructs }) => instructs)?.id ?? version.id,
    }));
}

/** Those of the texts that the viewer may read now, as well as judge. */
export async function listReadable(viewer: Viewer, wanted: readonly string[]): Promise<Seen<Judged>[]> {
  const [judged, hidings] = await Promise.all([listJudged(viewer, wanted), listHidings(viewer)]);
  return judged.filter((text) => !hidingOfText(viewer, hidings, text)) as Seen<Judged>[];
}

/** Whether too few claims hold in the viewer's own text for them to accept it. */
export async function hasTooFewClaims(
  { database, id: accountId }: Viewer,
  id: string,
  rubric: Rubric,
): Promise<boolean> {
  const { kind, text } = await database.writing.findUniqueOrThrow({ where: { id, accountId } });
  return countWrittenClaims(decodeWriting(kind, text), rubric)?.tooFew ?? false;
}

/**
 * Until the viewer's transaction ends, nobody else can judge these texts and none of the viewer's drafts can be saved.
 * The order keeps two overlapping pages from waiting for each other.
 */
export async function lockJudged(viewer: Viewer, wanted: readonly string[]): Promise<Judged[]> {
  await viewer.select`select id from "Account" where id = ${viewer.id}::uuid for no key update`;
  await viewer.select`select id from "Writing" where id = any(${uuids(wanted)}) order by id for update`;
  return listJudged(viewer, wanted);
}
