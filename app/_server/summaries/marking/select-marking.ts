/** One learner's exam as an instructor marks it: the grade, the last code and its verdict, and who comes next. */
import { onKata } from '#content/course/exam.ts';
import type { Grade } from '#content/course/grade.ts';
import {
  selectSittingCode,
  selectSittingTally,
  type SittingCode,
  type SittingTally,
} from '#domain/work/exam/marking.ts';
import { listSittings } from '#domain/work/exam/sittings.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { selectOptionalExam, type ManagedExam } from '#server/cohorts/assignment/select-course.ts';
import { byName } from '#server/cohorts/cohort/queries.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

interface Examinee {
  id: string;
  name: string;
  /** Their latest sitting, and below it the kata that it asked. */
  attempt: string;
  kata: string;
}

export interface MarkingPlace extends ManagedExam {
  learner: Examinee;
  /** Everybody who has started the exam, in the room's order. */
  examinees: Examinee[];
}

export interface Marking extends SittingCode {
  grade: Grade;
  /** The learner's latest sitting. An earlier one may still give the grade. */
  attempt: SittingTally;
  /** The title of its kata, unless that is the exam's usual one. */
  otherKata: string | null;
}

/** Null unless the actor manages the open cohort, and the learner has started this exam of its course. */
export async function selectOptionalMarkingPlace(
  actor: Actor,
  { id, assignment, account }: { id: string; assignment: string; account: string },
): Promise<MarkingPlace | null> {
  const found = await selectOptionalExam(actor, id, assignment);
  if (found === null) return null;
  const sittings = await listSittings(asCohort(id), { assignment });
  const examinees = [...Map.groupBy(sittings, ({ accountId }) => accountId).values()]
    .map((own) => own.at(-1)!)
    .filter(({ isLearner }) => isLearner)
    .map(({ accountId, name, id: attempt, kata }) => ({ id: accountId, name, attempt, kata }))
    .toSorted((one, other) => byName.compare(one.name, other.name));
  const learner = examinees.find((one) => one.id === account);
  return learner ? { ...found, learner, examinees } : null;
}

/** Null if the assignment has just ceased to be an exam. */
export async function selectOptionalMarking(actor: Actor, place: MarkingPlace): Promise<Marking | null> {
  const { cohort, exam, learner } = place;
  const [{ learners }, attempt] = await Promise.all([
    readGrades(asCohort(cohort.id), [learner.id]),
    selectSittingTally(asCohort(cohort.id), learner.attempt),
  ]);
  const grade = learners.get(learner.id)?.grades.find((one) => one.assignment === exam.id);
  if (!attempt || !grade?.exam) return null;
  const otherKata = learner.kata === exam.kata ? null : onKata(exam, learner.kata).definition.title;
  return { grade, attempt, otherKata, ...(await selectSittingCode(asViewer(actor), attempt.id)) };
}
