/** One learner's line in the room. It holds nothing of their other work. Pure. */
import type { Assignment } from '#content/course/course.ts';
import { examOf, otherExamWindow, type OwnExam } from '#content/course/exam.ts';
import type { Grade } from '#content/course/grade.ts';
import { stageAt } from '#content/trouble/stage-reached.ts';
import { tryIn } from '#content/trouble/stored-try.ts';
import type { ExamLearner } from '#domain/work/exam/room.ts';
import { arrivedInTime } from '#contract/attempt/attempt.ts';
import { silentAfterMs } from '#contract/exam/presence.ts';
import { isRecent } from '#contract/teaching/reopening.ts';
import { byName } from '#server/cohorts/cohort/queries.ts';

export interface Writing {
  kind: 'writing';
  attempt: string;
  deadlineMs: number;
  /** When their browser was last heard from. Null unless that is too long ago. */
  silentMs: number | null;
}

export interface Done {
  kind: 'done';
  attempt: string;
  deadlineMs: number;
  endedMs: number;
  by: 'learner' | 'deadline';
  /** Whether it is recent enough to reopen, and whether they have begun another attempt at the kata since. */
  isRecent: boolean;
  hasPractised: boolean;
}

/** Where the room lists a learner. */
type RoomPlace = Writing | Done | { kind: 'not-started' | 'absent' };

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

export interface RoomFacts {
  assignment: Assignment;
  stages: readonly { id: string }[];
  sections: ReadonlyMap<string, string>;
  findGrade: (account: string) => Grade | undefined;
  nowMs: number;
}

export function roomRows(learners: readonly ExamLearner[], facts: RoomFacts): RoomRow[] {
  const namesakes = Map.groupBy(learners, ({ name }) => name);
  return learners
    .map((one) => ({ ...roomRow(one, facts), email: namesakes.get(one.name)!.length > 1 ? one.email : null }))
    .toSorted((one, other) => byName.compare(one.name, other.name) || one.id.localeCompare(other.id));
}

function roomRow(learner: ExamLearner, facts: RoomFacts): Omit<RoomRow, 'email'> {
  const { id, name, enrolment, verdict } = learner;
  const { assignment, nowMs } = facts;
  const exam = examOf(assignment, enrolment, nowMs);
  const place = roomPlace(exam, learner, nowMs);
  const window = otherExamWindow(assignment, enrolment);
  const grade = place.kind === 'done' ? facts.findGrade(id) : undefined;
  return {
    id,
    name,
    section: facts.sections.get(id) ?? null,
    place,
    sittings: enrolment.sittings.findLast((one) => one.assignment === assignment.id)?.number ?? 0,
    hasLeft: enrolment.leftMs !== null,
    arrival: lateArrival(learner, exam),
    window: window ? { opensMs: window.opensMs!, closesMs: window.closesMs! } : null,
    minutesAdded: 'attempt' in place ? learner.minutesGranted : exam.extraMinutes,
    stage: verdict && (verdict.outcome === 'passed' ? 'passed' : stageAt(tryIn(verdict), facts.stages)),
    grade: grade ? briefly(grade) : null,
  };
}

/** An attempt is done once its time is up, even if no worker has ended it yet. */
function roomPlace({ state }: OwnExam, learner: ExamLearner, nowMs: number): RoomPlace {
  if (!('sitting' in state)) return { kind: state.kind === 'missed' ? 'absent' : 'not-started' };
  const { attempt, deadlineMs } = state.sitting;
  const { heardMs, isFinished, hasPractised } = learner;
  if (state.kind === 'running' && arrivedInTime(new Date(deadlineMs), new Date(nowMs)))
    return { kind: 'writing', attempt, deadlineMs, silentMs: heardMs < nowMs - silentAfterMs ? heardMs : null };
  const endedMs = state.sitting.endedMs ?? deadlineMs;
  const by = isFinished ? 'learner' : 'deadline';
  return { kind: 'done', attempt, deadlineMs, endedMs, by, isRecent: isRecent(endedMs, nowMs), hasPractised };
}

const briefly = ({ points, pending, adjusted, exam }: Grade): RoomRow['grade'] => ({
  points,
  pending,
  isAdjusted: adjusted !== 'no',
  sitting: exam?.sitting ?? null,
});

function lateArrival({ enrolment, rejoinedMs }: ExamLearner, { opensMs, closesMs }: RoomWindow): RoomRow['arrival'] {
  const isDuring = (atMs: number): boolean => atMs >= opensMs && atMs < closesMs;
  const atMs = rejoinedMs?.find(isDuring);
  if (atMs !== undefined) return { kind: 'rejoined', atMs };
  return isDuring(enrolment.joinedMs) ? { kind: 'joined', atMs: enrolment.joinedMs } : null;
}
