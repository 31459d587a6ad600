/** One learner's exam as an instructor marks it: the grade, the last code and its verdict, and who comes next. */
import { findKata } from '#content/catalogue.ts';
import type { Grade } from '#content/course/grade.ts';
import { inTime } from '#domain/attempt/state.ts';
import { readGrades } from '#domain/grade/read-grades.ts';
import { selectManagedCohort, type ManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { lastToShow } from '#server/work/submission/last-to-show.ts';
import { selectOptionalSubmission, type SubmissionDetail } from '#server/work/submission/queries.ts';
import { listHidings } from '#server/work/visibility/hiding.ts';
import { hidingOf, maySeeOldWork, type Hiding } from '#server/work/visibility/policy.ts';
import { listUnsubmitted, type Unsubmitted } from './unsubmitted.ts';

export interface Examinee {
  id: string;
  name: string;
}

export interface MarkingPlace {
  cohort: ManagedCohort;
  kata: string;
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

const byName = new Intl.Collator('en');

/** Null unless the actor manages the open cohort, and the learner has started its exam in this kata. */
export async function selectOptionalMarkingPlace(
  actor: Actor,
  { id, kata, account }: { id: string; kata: string; account: string },
): Promise<MarkingPlace | null> {
  const cohort = await selectManagedCohort(actor, id);
  if (cohort === null || cohort.archived || !findKata(kata)) return null;
  const rows = await database().account.findMany({
    where: {
      removedAt: null,
      memberships: { some: { cohortId: id, role: 'learner' } },
      attempts: { some: { examCohortId: id, kata, sitting: { not: null } } },
    },
    select: { id: true, name: true },
    orderBy: { id: 'asc' },
  });
  const examinees = rows.toSorted((one, other) => byName.compare(one.name, other.name));
  const learner = examinees.find((one) => one.id === account);
  return learner ? { cohort, kata, learner, examinees } : null;
}

/** Null if the kata is no longer an exam. */
export async function selectOptionalMarking(actor: Actor, place: MarkingPlace): Promise<Marking | null> {
  const { cohort, kata, learner } = place;
  const [{ learners }, row] = await Promise.all([
    readGrades(database(), cohort.id, [learner.id]),
    database().attempt.findFirst({
      where: { examCohortId: cohort.id, accountId: learner.id, kata, sitting: { not: null } },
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
  const grade = learners.get(learner.id)?.grades.find((one) => one.kata === kata);
  if (row === null || !grade?.exam) return null;
  const [draft] = row.drafts;
  const code = await selectCode(actor, { kata, attempt: row.id }, lastToShow(row.submissions)?.id);
  return {
    grade,
    attempt: { id: row.id, sitting: row.sitting!, submissions: row.submissions.length, hints: row.hintUses.length },
    code,
    unsubmitted: code.kind === 'hidden' ? [] : await listUnsubmitted(row),
    lateDraft: draft && !inTime(row, draft.savedAt) ? draft.revision : null,
  };
}

async function selectCode(actor: Actor, work: { kata: string; attempt: string }, id?: string): Promise<LastCode> {
  const hidings = await listHidings(actor);
  if (maySeeOldWork(hidings, work).kind === 'denied') return { kind: 'hidden', by: hidingOf(hidings, work.kata)! };
  const submission = id === undefined ? null : await selectOptionalSubmission(actor, id);
  return submission ? { kind: 'submitted', submission } : { kind: 'none' };
}
