/** Composes what the pages show of one writing. */
import type { Assignment } from '#content/course/course.ts';
import { homeworkRewarding, type Forfeit } from '#content/course/keys.ts';
import { bareRubricOf, type Marks, type Rubric } from '#content/prose/rubric.ts';
import { decidingReview } from '#content/standing/cohort-count.ts';
import type { ExamDue } from '#domain/work/access/read-hidings.ts';
import type { Seen } from '#domain/work/access/reader.ts';
import type { ReviewingCohort } from '#domain/work/access/reviewers.ts';
import { visibilityOfWriting, type WritingHead, type WritingVisibility } from '#domain/work/access/visibility.ts';
import { hasOpenedKey, noteKeyShown, selectKeySeenAt, wouldKeyHelp } from '#domain/work/writing/seen-keys.ts';
import { selfAcceptance, type ReviewDetail, type ReviewSummary } from '#domain/work/writing/state.ts';
import { idList, selectVersion, writingRow, type Version, type WritingRow } from '#domain/work/writing/versions.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import type { WritingText } from '#domain/writing/texts.ts';
import { countWrittenClaims, type WrittenClaims } from '#domain/writing/written-claims.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { readCourses, selectKeyLock, waitFor, type Courses, type KeyWait } from './key-lock.ts';
import { selectRubric } from './keys.ts';
import { maySeeKey, mayReview, maySelfAssess, mustAskForKey } from './policy.ts';

/** The writer has seen the key, which costs them points. */
interface KeyView {
  /** Null while the actor may not see it. */
  rubric: Rubric | null;
  /** Set for the writer while their cohorts keep the key closed. */
  keyWait: KeyWait | null;
  /** The writer may see the key, but must ask for it. */
  offersKey: boolean;
  writerSawKey: boolean;
  forfeit: Forfeit | null;
}

export type WritingDetail = WritingRow &
  KeyView & {
    own: boolean;
    writer: string;
    writerId: string;
    text: WritingText;
    /** The attempt's used time and its limit, in ms; null for a standalone text. */
    used: { ms: number; limitMs: number | null; mode: string } | null;
    reviews: ReviewDetail[];
    /** Those of the review that decides `state`. */
    marks: Marks;
    /** Stands in for the rubric if the text has marks. */
    bareRubric: Rubric | null;
    /** Null without claims, and while the actor may not see their key. */
    claims: WrittenClaims | null;
    /** It is nearly its writer's analysis of another incident. */
    isCopy: boolean;
    may: { review: boolean; selfAssess: boolean };
    /** Its writer accepted it, but it belongs to a cohort, which counts it only if an instructor accepts it too. */
    acceptedByWriterOnly: boolean;
    /** The cohorts in which it is the newest version: all for its writer, and otherwise those that the actor instructs. */
    cohorts: CohortView[];
    /** The ids of those in which points depend on it, and below it of those in which its marks are points. */
    pointsIn: string[];
    markedIn: string[];
    /** Those in which a revision is late unless it is prompt. */
    revisionExpiresIn: readonly string[];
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
  const { accountId, kind, attempt, text, reviews, state } = version;
  const own = accountId === actor.id;
  const cohorts = version.newestIn.filter(({ taught }) => own || taught);
  const courses = await readCourses(idList(version.cohorts));
  const key = await selectKeyView(actor, seen, version, courses);
  const { rubric, forfeit } = key;
  const lostIn = forfeit?.of === 'this' ? idList(forfeit.cohorts) : [];
  const pointsIn = idList(cohorts).filter((id) => !lostIn.includes(id) && homeworkFor(version, id, courses).length > 0);
  const marks = reviews.find((review) => 'review' in state && review.id === state.review.id)?.marks ?? {};
  const hasMarks = kind !== 'explanation' && Object.keys(marks).length > 0;
  return {
    ...writingRow(version),
    own,
    writer: version.writer,
    writerId: accountId,
    text,
    used: attempt && { ms: seen.createdAt.getTime() - attempt.startedMs, limitMs: attempt.limitMs, mode: attempt.mode },
    reviews,
    marks,
    ...key,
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
      (attempt?.mode !== 'practice' || pointsIn.length > 0) &&
      selfAcceptance(reviews) !== undefined &&
      !isAcceptedByInstructor(version),
    cohorts: cohorts.map((cohort) => cohortView(cohort, version)),
    pointsIn,
    markedIn: pointsIn.filter((id) => homeworkFor(version, id, courses).some(({ markedText }) => markedText)),
    revisionExpiresIn: pointsIn.filter((id) =>
      homeworkFor(version, id, courses).some(
        ({ beforeReleases, dueMs, closesMs }) => !beforeReleases && (dueMs ?? closesMs) !== null,
      ),
    ),
    nextReview: version.nextReview,
    followedBy: version.followedBy,
  };
}

const isAcceptedByInstructor = ({ state }: Version): boolean => state.kind === 'accepted' && !state.review.selfAssessed;

/** Notes that the writer has seen the key, before any of it leaves the server. */
async function selectKeyView(
  actor: Actor,
  seen: Seen<WritingHead>,
  version: Version,
  courses: Courses,
): Promise<KeyView> {
  const viewer = asViewer(actor);
  const { kind, state, attemptId, createdAt } = version;
  const own = version.accountId === actor.id;
  const [lock, seenAt] = await Promise.all([selectKeyLock(seen, courses), selectKeySeenAt(viewer, seen)]);
  const wait = own ? waitFor(lock, state.kind === 'accepted') : null;
  const isOpen = !own || maySeeKey(state, { wait, attemptOpen: await wouldKeyHelp(viewer, seen) });
  const costsPoints = lock.forfeitsIn.length > 0;
  const offersKey = own && isOpen && costsPoints && seenAt === null && attemptId !== null && mustAskForKey(version);
  const earned = isAcceptedByInstructor(version) || (own && lock.hasClose && !lock.untilAccepted);
  const closed = !own || lock.untilAccepted;
  const rubric = isOpen && !offersKey ? await selectRubric(actor, seen, { earned, closed }) : null;
  // An added incident's general lines give nothing away.
  const tells = rubric !== null && (kind === 'argument' || (rubric.keys ?? rubric.instructorsKey) !== undefined);
  if (own && tells && attemptId !== null) await noteKeyShown(viewer, attemptId);

  const isAfterKey = seenAt !== null && seenAt < createdAt;
  const cohorts = version.cohorts
    .filter(({ id, taught }) => (own || taught) && lock.forfeitsIn.includes(id))
    .map(({ id, name }) => ({ id, name }));
  return {
    rubric,
    keyWait: wait,
    offersKey,
    writerSawKey: isAfterKey || (await hasOpenedKey(viewer, seen, { acceptanceOpens: !costsPoints && !lock.hasClose })),
    forfeit: seenAt !== null && cohorts.length > 0 ? { of: isAfterKey ? 'this' : 'next', cohorts } : null,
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

/** A cohort's homework whose points depend on a text. Practice counts only without a clock, and its own exam never. */
function homeworkFor(version: Version, cohortId: string, courses: Courses): Assignment[] {
  const { attempt } = version;
  if (attempt === null || attempt.examCohortId === cohortId) return [];
  return homeworkRewarding(courses.get(cohortId)!, version).filter(
    ({ timed }) => !timed || attempt.mode !== 'practice',
  );
}
