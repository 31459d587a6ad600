/** Queries about writings and their reviews, for pages. They treat forbidden work as if it did not exist. */
import { bareRubricOf, type Marks, type Rubric } from '#content/prose/rubric.ts';
import { now } from '#domain/clock.ts';
import { isUuid } from '#domain/uuid.ts';
import { knowsSubject } from '#domain/work/access/private-work.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { seesAllWork } from '#domain/work/access/sharing.ts';
import { sharingOfWriting } from '#domain/work/access/visibility.ts';
import { noteKeyShown } from '#domain/work/writing/seen-keys.ts';
import {
  selfAcceptance,
  writersState,
  withMiss,
  withReviews,
  detailsOf,
  type WritingState,
  type ReviewDetail,
} from '#domain/work/writing/state.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import { decodeWriting, type WritingKind, type WritingText } from '#domain/writing/texts.ts';
import type { Attempt, Writing } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { isHidden } from './hidden.ts';
import { listLaterVersions } from './next-version.ts';
import { maySeeKey, maySeeWriting, mayReview, maySelfAssess } from './policy.ts';
import { relationshipOf } from './relationship.ts';
import { seesWriting } from './sees-writing.ts';
import { hasSeenKey, isKeyClosed, selectRubric } from './select-key.ts';
import {
  cohortsOf,
  cohortViewOf,
  idsOf,
  listMarking,
  newestIn,
  readWritersCohorts,
  reviewingIn,
  type CohortView,
} from './text-cohorts.ts';
import { claimCountOf, type WrittenClaims } from './written-claims.ts';

export type WritingRow = {
  id: string;
  kind: WritingKind;
  kata: string;
  incident: string | null;
  attemptId: string | null;
  words: number;
  createdAt: Date;
  state: WritingState;
};

export type WritingDetail = WritingRow & {
  own: boolean;
  writer: string;
  writerId: string;
  text: WritingText;
  /** The attempt's used time and its limit, in ms; null for a standalone text. */
  used: { ms: number; limitMs: number | null; mode: string } | null;
  reviews: ReviewDetail[];
  /** Those of the review that decides `state`. */
  marks: Marks;
  /** Null while the actor may not see it. */
  rubric: Rubric | null;
  /** Stands in for it if the text has marks. */
  bareRubric: Rubric | null;
  /** Null without claims, and while the actor may not see their key. */
  claims: WrittenClaims | null;
  /** It is nearly its writer's analysis of another incident. */
  isCopy: boolean;
  may: { review: boolean; selfAssess: boolean };
  /** Its writer accepted it, but it belongs to a cohort, which counts it only if an instructor accepts it too. */
  acceptedByWriterOnly: boolean;
  writerSawKey: boolean;
  /** The cohorts in which it is the newest version: all for its writer, and otherwise those that the actor instructs. */
  cohorts: CohortView[];
  /** The ids of those in which marks are points. */
  markedIn: string[];
  /** The newest of the later versions that the actor may see. */
  followedBy: string | null;
};

/** Null if the writing does not exist or this actor may not see it. */
export async function selectOptionalWriting(actor: Actor, id: string): Promise<WritingDetail | null> {
  if (!isUuid(id)) return null;
  const row = await database().writing.findUnique({
    where: { id },
    include: { ...withReviews, account: { select: { name: true } }, attempt: true },
  });
  if (row === null) return null;
  const relationship = {
    ...(await relationshipOf(actor, row)),
    shared: (await sharingOfWriting(asViewer(actor), row)) === 'shown',
  };
  if (maySeeWriting(actor, row, relationship).kind === 'denied') return null;
  // An instructor may go on reviewing during an attempt from memory.
  const hidings = (await listHidings(asViewer(actor))).filter(
    ({ kind }) => kind !== 'from-memory' || row.accountId === actor.id,
  );
  if (isHidden(row, hidings)) return null;
  const reviews = detailsOf(row);
  const cohortIds = idsOf(relationship.cohorts);
  const state = withMiss(writersState(row.complete, reviews, cohortIds), row.miss, relationship.writerInCohort);
  const judged = { accountId: row.accountId, state };
  const allowedTo = (decision: { kind: string }): boolean => decision.kind === 'allowed';
  const { attempt, accountId, kind } = row;
  const own = accountId === actor.id;
  const later = await listLaterVersions(database(), row);
  const cohorts = (own ? newestIn : reviewingIn)(relationship.cohorts, later);
  const text = decodeWriting(kind, row.text);
  const closed = !own || (await isKeyClosed(row, cohortIds));
  const earned = state.kind === 'accepted' && !state.review.selfAssessed;
  const seesKey = allowedTo(maySeeKey(actor, judged, { ...relationship, closed }));
  const rubric = seesKey ? await selectRubric(actor, row, { earned, closed }) : null;
  const marks = reviews.find((review) => 'review' in state && review.id === state.review.id)?.marks ?? {};
  const hasMarks = kind !== 'explanation' && Object.keys(marks).length > 0;
  if (own && rubric?.keys && attempt?.keyShownAt === null) await noteKeyShown(database(), attempt.id, now());
  return {
    id,
    kind: row.kind,
    kata: row.kata,
    incident: row.incident,
    attemptId: row.attemptId,
    words: row.words,
    createdAt: row.createdAt,
    state,
    own,
    writer: row.account.name,
    writerId: accountId,
    text,
    used: attempt && {
      ms: row.createdAt.getTime() - attempt.startedAt.getTime(),
      limitMs: limitMsOf(attempt),
      mode: attempt.mode,
    },
    reviews,
    marks,
    rubric,
    bareRubric: rubric === null && hasMarks ? bareRubricOf(rubricOf(row)) : null,
    claims: claimCountOf(text, rubric),
    isCopy: row.miss === 'copy',
    may: {
      review: allowedTo(mayReview(actor, judged, relationship)) && cohorts.length > 0,
      selfAssess: allowedTo(maySelfAssess(actor, judged, relationship)),
    },
    acceptedByWriterOnly:
      relationship.writerInCohort &&
      kind !== 'argument' &&
      attempt?.mode !== 'practice' &&
      selfAcceptance(reviews) !== undefined &&
      !(state.kind === 'accepted' && !state.review.selfAssessed),
    writerSawKey: await hasSeenKey(actor, row),
    cohorts: cohorts.map((cohort) => cohortViewOf(cohort, kind, reviews)),
    markedIn: await listMarking(database(), row, idsOf(cohorts)),
    followedBy: await newestVisible(actor, later),
  };
}

/** An exam's window may have cut its duration short. */
function limitMsOf({ examCohortId, startedAt, deadlineAt, limitSeconds }: Attempt): number | null {
  if (examCohortId !== null && deadlineAt !== null) return deadlineAt.getTime() - startedAt.getTime();
  return limitSeconds === null ? null : limitSeconds * 1000;
}

/** `later` is newest first. A former learner's cohort sees their versions only up to the day they left. */
async function newestVisible(actor: Actor, later: readonly Omit<Writing, 'text'>[]): Promise<string | null> {
  if (later[0] && (await seesWriting(actor, later[0]))) return later[0].id;
  let newest: string | null = null;
  for (const version of later.slice(1).toReversed()) {
    if (!(await seesWriting(actor, version))) break;
    newest = version.id;
  }
  return newest;
}

/**
 * This actor's writings, or those of an `owner` who shares their work with the actor. Newest first, optionally filtered
 * by kind, kata or attempt.
 */
export async function listWritings(
  actor: Actor,
  {
    owner = actor.id,
    kind,
    kata,
    attemptId,
  }: { owner?: string; kind?: WritingKind; kata?: string; attemptId?: string } = {},
): Promise<WritingRow[]> {
  const shared = await seesAllWork(asViewer(actor), owner);
  if (maySeeWriting(actor, { accountId: owner }, { instructs: false, shared }).kind === 'denied') return [];
  const rows = await database().writing.findMany({
    where: { accountId: owner, kind, kata, attemptId },
    orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
    omit: { text: true },
    include: withReviews,
  });
  const hidings = await listHidings(asViewer(actor));
  // A row holds its reviewer's reasons, which may retell an own incident.
  const readable = await Promise.all(rows.map(async (row) => owner === actor.id || knowsSubject(asViewer(actor), row)));
  const seen = rows.filter((row, index) => readable[index] && !isHidden(row, hidings));
  // The cohorts matter only for a miss, and for a return that a second review may hide.
  const cohorts = seen.some(({ miss, reviews }) => miss !== null || reviews.length > 1)
    ? await readWritersCohorts(database(), actor.id, [owner])
    : [];
  return seen.map((row) => {
    const { id, kind, kata, incident, attemptId, words, createdAt } = row;
    const cohortIds = idsOf(cohortsOf(row, cohorts));
    const state = withMiss(writersState(row.complete, detailsOf(row), cohortIds), row.miss, cohortIds.length > 0);
    return { id, kind, kata, incident, attemptId, words, createdAt, state };
  });
}
