/** One learner's exam as an instructor marks it: the grade, the last code and its verdict, and who comes next. */
import type { Grade } from '#content/course/grade.ts';
import { inTime } from '#domain/attempt/state.ts';
import { findHiding, maySeeOldWork, type Hiding } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { byName } from '#server/cohorts/cohort/queries.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { lastToShow } from '#server/work/submission/last-to-show.ts';
import { selectOptionalSubmission, type SubmissionDetail } from '#server/work/submission/queries.ts';
import { selectOptionalExam, type ManagedExam } from '../room/select-exam.ts';
import { listUnsubmitted, type Unsubmitted } from './unsubmitted.ts';

interface Examinee {
  id: string;
  name: string;
}

export interface MarkingPlace extends ManagedExam {
  learner: Examinee;
  /** Everybody who has started the exam, in the room's order. */
  examinees: Examinee[];
}

type LastCode =
  | { kind: 'submitted'; submission: SubmissionDetail }
  | { kind: 'none' }
  /** The instructor's own attempt hides the kata's work from them. */
  | { kind: 'hidden'; by: Hiding };

export interface Marking {
  grade: Grade;
  /** The learner's latest sitting. An earlier one may still give the grade. */
  attempt: { id: string; sitting: number; submissions: number; hints: number };
  code: LastCode;
  unsubmitted: Unsubmitted[];
  /** The last draft's revision, if it arrived after the deadline, as it does after a lost network. */
  lateDraft: number | null;
}

/** Null unless the actor manages the open cohort, and the learner has started this exam of its course. */
export async function selectOptionalMarkingPlace(
  actor: Actor,
  { id, assignment, account }: { id: string; assignment: string; account: string },
): Promise<MarkingPlace | null> {
  const found = await selectOptionalExam(actor, id, assignment);
  if (found === null) return null;
  const rows = await database().account.findMany({
    where: {
      removedAt: null,
      memberships: { some: { cohortId: id, role: 'learner' } },
      attempts: { some: { examCohortId: id, assignment, sitting: { not: null } } },
    },
    select: { id: true, name: true },
    orderBy: { id: 'asc' },
  });
  const examinees = rows.toSorted((one, other) => byName.compare(one.name, other.name));
  const learner = examinees.find((one) => one.id === account);
  return learner ? { ...found, learner, examinees } : null;
}

/** Null if the assignment has just ceased to be an exam. */
export async function selectOptionalMarking(actor: Actor, place: MarkingPlace): Promise<Marking | null> {
  const { cohort, exam, learner } = place;
  const [{ learners }, row] = await Promise.all([
    readGrades(asCohort(cohort.id), [learner.id]),
    database().attempt.findFirst({
      where: { examCohortId: cohort.id, accountId: learner.id, assignment: exam.id, sitting: { not: null } },
      orderBy: { sitting: 'desc' },
      include: {
        submissions: {
          orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
          select: { id: true, createdAt: true, outcome: true },
        },
        drafts: { orderBy: { revision: 'desc' }, take: 1, select: { revision: true, savedAt: true } },
        hintUses: { select: { hint: true } },
      },
    }),
  ]);
  const grade = learners.get(learner.id)?.grades.find((one) => one.assignment === exam.id);
  if (row === null || !grade?.exam) return null;
  const [draft] = row.drafts;
  const code = await selectCode(actor, { kata: exam.kata, attempt: row.id }, lastToShow(row.submissions)?.id);
  return {
    grade,
    attempt: { id: row.id, sitting: row.sitting!, submissions: row.submissions.length, hints: row.hintUses.length },
    code,
    unsubmitted: code.kind === 'hidden' ? [] : await listUnsubmitted(row),
    lateDraft: draft && !inTime(row, draft.savedAt) ? draft.revision : null,
  };
}

async function selectCode(actor: Actor, work: { kata: string; attempt: string }, id?: string): Promise<LastCode> {
  const hidings = await listHidings(asViewer(actor));
  if (maySeeOldWork(hidings, work).kind === 'denied') return { kind: 'hidden', by: findHiding(hidings, work.kata)! };
  const submission = id === undefined ? null : await selectOptionalSubmission(actor, id);
  return submission ? { kind: 'submitted', submission } : { kind: 'none' };
}
