/**
 * An assignment's regrade. An instructor proposes one, a worker judges the assignment's work, and the instructor then
 * applies the gains, or the losses too. An applied regrade also covers later work, until another replaces it.
 */
import type { Course } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { gradesOf, type Grade } from '#content/course/grade.ts';
import { now } from '#domain/clock.ts';
import { queueTask } from '#domain/kata/queue-task.ts';
import type { AssignmentRegrade, Prisma } from '#prisma/generated/client.ts';
import { readEnrolments } from '../../access/enrolments.ts';
import type { CohortReader, Unrestricted } from '../../access/reader.ts';
import { readWork } from '../../standing/graded-work.ts';
import { readVersions } from '../../standing/versions.ts';
import { countedAmong, resultsAfter, type Counted } from './effects.ts';
import { makeCount, readCandidates } from './results.ts';

/** Undefined for a kata of ours, and for one that a sitting asked only after the regrade began. */
export const versionIn = ({ versions }: AssignmentRegrade, kata: string): number | undefined =>
  (versions as Record<string, number>)[kata];

/** The applied regrades that name a version of this own kata. */
export const listApplied = ({ database }: Unrestricted, kata: string): Promise<AssignmentRegrade[]> =>
  database.$queryRaw`
    select r.* from "OwnKata" k join "AssignmentRegrade" r on r."cohortId" = k."cohortId"
    where k.slug = ${kata} and r.state = 'applied' and r.versions->k.slug is not null`;

/** A learner's grade as it is, with the regrade's gains, and with its losses too. */
export interface Outlook extends Record<'present' | 'gains' | 'both', Grade> {
  accountId: string;
}

export interface Preview {
  /** For the learners whose work would earn other points. */
  outlooks: Outlook[];
  counted: Record<'gains' | 'both', Counted[]>;
}

/** Grades one reading of the work three times. `course` must have the regrade's assignment. */
export async function previewRegrade(
  cohort: CohortReader,
  course: Course,
  regrade: AssignmentRegrade,
): Promise<Preview> {
  const candidates = await readCandidates(cohort, regrade);
  const counted = { gains: countedAmong(candidates, false), both: countedAmong(candidates, true) };
  const present = await readEnrolments(cohort, course.zone);
  const gains = enrolmentsWith(present, counted.gains);
  const both = enrolmentsWith(present, counted.both);
  const enrolled = [present, gains, both].map((enrolments) => ({ course, enrolments }));
  const work = await readWork(await readVersions(cohort), enrolled);

  const index = course.assignments.findIndex(({ id }) => id === regrade.assignment);
  const nowMs = now().getTime();
  const outlooks = [...present.keys()].flatMap((accountId) => {
    // A learner may have left between the two reads.
    const own = work.get(accountId);
    if (own === undefined) return [];
    const under = (enrolments: typeof present): Grade =>
      gradesOf(own, course, enrolments.get(accountId)!, nowMs)[index]!;
    const outlook = { accountId, present: under(present), gains: under(gains), both: under(both) };
    return [outlook.gains, outlook.both].some(({ earned }) => earned !== outlook.present.earned) ? outlook : [];
  });
  return { outlooks, counted };
}

function enrolmentsWith(present: Map<string, Enrolment>, counted: readonly Counted[]): Map<string, Enrolment> {
  const byLearner = Map.groupBy(counted, ({ accountId }) => accountId);
  return new Map(
    [...present].map(([id, one]) => [
      id,
      { ...one, regraded: resultsAfter(one.regraded ?? [], byLearner.get(id) ?? []) },
    ]),
  );
}

/** The caller holds the regrade's row, and has the `counted` results from a preview in the same transaction. */
export async function applyRegrade(
  transaction: Prisma.TransactionClient,
  regrade: AssignmentRegrade,
  counted: readonly Counted[],
  withLosses: boolean,
): Promise<void> {
  const earlier = { cohortId: regrade.cohortId, assignment: regrade.assignment, state: 'applied' } as const;
  const replaced = await transaction.assignmentRegrade.updateManyAndReturn({
    where: earlier,
    data: { state: 'replaced' },
  });
  const regradeId = { in: replaced.map(({ id }) => id) };
  await transaction.kataTask.deleteMany({ where: { regradeId } });
  await transaction.regradeResult.deleteMany({ where: { regradeId, effect: null } });
  await transaction.assignmentRegrade.update({
    where: { id: regrade.id },
    data: { state: 'applied', withLosses, appliedAt: now() },
  });
  await makeCount(transaction, regrade, counted);
}

/** Lets a cohort's applied regrades catch up once a learner joins, returns or begins to share. They judge nothing twice. */
export async function resumeRegrades(transaction: Prisma.TransactionClient, cohortId: string): Promise<void> {
  // Two learners may join at once, and a regrade has only one task.
  const applied = await transaction.$queryRaw<{ id: string }[]>`
    select id from "AssignmentRegrade" where "cohortId" = ${cohortId}::uuid and state = 'applied' order by id for no key update`;
  for (const { id } of applied) await queueTask(transaction, { kind: 'regrade', regradeId: id });
}
