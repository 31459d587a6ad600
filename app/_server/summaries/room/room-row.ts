/** One learner's line in the room. It holds nothing of their other work. Pure. */
import type { Assignment } from '#content/course/course.ts';
import { examOf, otherExamWindow, type OwnExam } from '#content/course/exam.ts';
import type { Grade } from '#content/course/grade.ts';
import { stageAt } from '#content/trouble/stage-reached.ts';
import { tryIn } from '#content/trouble/stored-try.ts';
import { byName } from '#server/cohorts/cohort/queries.ts';
import { placeOf, type RoomPlace } from './place.ts';
import type { ExamLearner } from './read-learners.ts';

export type RoomWindow = Pick<OwnExam, 'opensMs' | 'closesMs'>;

export interface RoomRow {
  id: string;
  name: string;
  /** Only if another learner has the same name. */
  email: string | null;
  section: string | null;
  place: RoomPlace;
  /** How many they have started. */
  sittings: number;
  hasLeft: boolean;
  /** Set if they came during their window. Until then, the exam closed nothing to them. */
  arrival: { kind: 'joined' | 'rejoined'; atMs: number } | null;
  /** Without their extra time. Null if it is the usual one. */
  window: RoomWindow | null;
  /** Their extra time, and once they write, any granted minutes too. */
  minutesAdded: number;
  /** An index into the room's stages. */
  stage: number | 'passed' | null;
  /** Null until they are done. */
  grade: (Pick<Grade, 'points' | 'pending'> & { isAdjusted: boolean; sitting: number | null }) | null;
}

export interface RoomTerms {
  assignment: Assignment;
  stages: readonly { id: string }[];
  sections: ReadonlyMap<string, string>;
  gradeOf: (account: string) => Grade | undefined;
  nowMs: number;
}

export function rowsOf(learners: readonly ExamLearner[], terms: RoomTerms): RoomRow[] {
  const namesakes = Map.groupBy(learners, ({ name }) => name);
  return learners
    .map((one) => ({ ...rowOf(one, terms), email: namesakes.get(one.name)!.length > 1 ? one.email : null }))
    .toSorted((one, other) => byName.compare(one.name, other.name) || one.id.localeCompare(other.id));
}

function rowOf(learner: ExamLearner, terms: RoomTerms): Omit<RoomRow, 'email'> {
  const { id, name, enrolment, verdict } = learner;
  const { assignment, nowMs } = terms;
  const exam = examOf(assignment, enrolment, nowMs);
  const place = placeOf(exam, learner, nowMs);
  const window = otherExamWindow(assignment, enrolment);
  const grade = place.kind === 'done' ? terms.gradeOf(id) : undefined;
  return {
    id,
    name,
    section: terms.sections.get(id) ?? null,
    place,
    sittings: enrolment.sittings.findLast((one) => one.assignment === assignment.id)?.number ?? 0,
    hasLeft: enrolment.leftMs !== null,
    arrival: arrivalOf(learner, exam),
    window: window ? { opensMs: window.opensMs!, closesMs: window.closesMs! } : null,
    minutesAdded: 'attempt' in place ? learner.minutesGranted : exam.extraMinutes,
    stage: verdict && (verdict.outcome === 'passed' ? 'passed' : stageAt(tryIn(verdict), terms.stages)),
    grade: grade ? briefly(grade) : null,
  };
}

const briefly = ({ points, pending, adjusted, exam }: Grade): RoomRow['grade'] => ({
  points,
  pending,
  isAdjusted: adjusted !== 'no',
  sitting: exam?.sitting ?? null,
});

function arrivalOf({ enrolment, rejoinedMs }: ExamLearner, { opensMs, closesMs }: RoomWindow): RoomRow['arrival'] {
  const isDuring = (atMs: number): boolean => atMs >= opensMs && atMs < closesMs;
  const atMs = rejoinedMs?.find(isDuring);
  if (atMs !== undefined) return { kind: 'rejoined', atMs };
  return isDuring(enrolment.joinedMs) ? { kind: 'joined', atMs: enrolment.joinedMs } : null;
}
