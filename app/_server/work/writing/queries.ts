/** Composes what the pages show of one writing. */
import { earnsPoints } from '#content/course/incident-choice.ts';
import { bareRubricOf, type Marks, type Rubric } from '#content/prose/rubric.ts';
import { decidingReview } from '#content/standing/cohort-count.ts';
import type { Reading } from '#domain/bulk-sql.ts';
import { readCourse } from '#domain/course/read-course.ts';
import type { ExamDue } from '#domain/work/access/read-hidings.ts';
import type { Seen } from '#domain/work/access/reader.ts';
import type { ReviewingCohort } from '#domain/work/access/reviewers.ts';
import { visibilityOfWriting, type WritingHead, type WritingVisibility } from '#domain/work/access/visibility.ts';
import { hasSeenKey, noteKeyShown, wouldKeyHelp } from '#domain/work/writing/seen-keys.ts';
import { selfAcceptance, type ReviewDetail, type ReviewSummary } from '#domain/work/writing/state.ts';
import { idList, selectVersion, writingRow, type Version, type WritingRow } from '#domain/work/writing/versions.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import type { WritingText } from '#domain/writing/texts.ts';
import { countWrittenClaims, type WrittenClaims } from '#domain/writing/written-claims.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { isKeyClosed, selectRubric } from './keys.ts';
import { maySeeKey, mayReview, maySelfAssess } from './policy.ts';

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
  nextReview: Version['nextReview'];
  /** The newest of the later versions that the actor may see. */
  followedBy: string | null;
};

/** Null if the writing does not exist or this actor may not see it. */
export async function selectOptionalWriting(actor: Actor, id: string): Promise<WritingDetail | null> {
  const visibility = await visibilityOfWriting(asViewer(actor), id);
  return visibility.kind === 'shown' ? selectWriting(actor, visibility.work) : null;
}

/** Only a due exam gets a page that says why a text is hidden. */
export const isClosedByExam = (visibility: WritingVisibility): visibility is WritingVisibility & { by: ExamDue } =>
  visibility.kind === 'hidden' && visibility.by.kind === 'exam-due';

export async function selectWriting(actor: Actor, seen: Seen<WritingHead>): Promise<WritingDetail> {
  const viewer = asViewer(actor);
  const version = await selectVersion(viewer, seen);
  const { accountId, kind, attemptId, attempt, text, reviews, state } = version;
  const own = accountId === actor.id;
  const cohorts = version.newestIn.filter(({ taught }) => own || taught);
  const closed = !own || (await isKeyClosed(seen, idList(version.cohorts)));
  const earned = state.kind === 'accepted' && !state.review.selfAssessed;
  const seesKey =
    !own || maySeeKey(state, { closed, attemptOpen: await wouldKeyHelp(viewer, seen) }).kind === 'allowed';
  const rubric = seesKey ? await selectRubric(actor, seen, { earned, closed }) : null;
  const marks = reviews.find((review) => 'review' in state && review.id === state.review.id)?.marks ?? {};
  const hasMarks = kind !== 'explanation' && Object.keys(marks).length > 0;
  if (own && rubric?.keys && attemptId !== null) await noteKeyShown(viewer, attemptId);
  return {
    ...writingRow(version),
    own,
    writer: version.writer,
    writerId: accountId,
    text,
    used: attempt && { ms: seen.createdAt.getTime() - attempt.startedMs, limitMs: attempt.limitMs, mode: attempt.mode },
    reviews,
    marks,
    rubric,
    bareRubric: rubric === null && hasMarks ? bareRubricOf(rubricOf(seen)) : null,
    claims: countWrittenClaims(text, rubric),
    isCopy: version.miss === 'copy',
    may: {
      review: mayReview(actor, version).kind === 'allowed' && cohorts.length > 0,
      selfAssess: maySelfAssess(actor, version).kind === 'allowed',
    },
    acceptedByWriterOnly:
      version.hasReviewer &&
      kind !== 'argument' &&
      attempt?.mode !== 'practice' &&
      selfAcceptance(reviews) !== undefined &&
      !earned,
    writerSawKey: await hasSeenKey(viewer, seen),
    cohorts: cohorts.map((cohort) => cohortView(cohort, version)),
    markedIn: await listMarking(database(), version, idList(cohorts)),
    nextReview: version.nextReview,
    followedBy: version.followedBy,
  };
}

export interface CohortView {
  id: string;
  name: string;
  /** The writer is no longer a member. */
  left: boolean;
  /** The review that it counts, which may be another cohort's. Null if it counts none. */
  review: ReviewSummary | null;
}

function cohortView({ id, name, joinedMs, left }: ReviewingCohort, { kind, reviews: all }: Version): CohortView {
  const reviews = all.filter(({ selfAssessed }) => !selfAssessed);
  return { id, name, left, review: decidingReview({ kind, reviews }, { cohortId: id, joinedMs }) ?? null };
}

/** The ids of those cohorts whose homework gives points for the marks on such a text. */
export async function listMarking(
  from: Reading,
  { kind, kata, incident, attempt }: Version,
  cohortIds: readonly string[],
): Promise<string[]> {
  if (attempt === null || attempt.mode === 'practice') return [];
  const marking: string[] = [];
  for (const id of cohortIds.filter((one) => one !== attempt.examCohortId)) {
    const course = await readCourse(from, id);
    const isMarked = course.assignments.some((one) => one.kata === kata && one.markedText === kind);
    if (isMarked && (incident === null || earnsPoints(course, incident))) marking.push(id);
  }
  return marking;
}
