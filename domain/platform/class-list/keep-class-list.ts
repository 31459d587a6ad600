/** Stores a course's class list. It adds nobody to the cohort, and gives nobody a role. */
import { invitationsMax } from '#contract/roster/row.ts';
import type { PlatformCourse, Prisma } from '#prisma/generated/client.ts';
import { now } from '../../clock.ts';
import { newJoinCode } from '../../cohort/join-code.ts';
import { linkRows } from '../../cohort/link-rows.ts';
import { personalLength } from '../../cohort/typed-code.ts';
import { issuerOf } from '../identity.ts';
import { subjectHash } from '../pass-over.ts';
import { markDropped, placeLearners } from './place-learners.ts';
import { planRows, type Member, type Row, type RowPlan } from './plan-rows.ts';

type Transaction = Prisma.TransactionClient;

/** Fewer may leave a course at once by chance. */
const leaversMin = 3;

/** `emptied`: most of the class has gone at once, as after a reset. Newcomers are then left for the next time. */
export type Listing = 'kept' | 'emptied' | 'too-long';

/** The caller must hold the cohort's lock. */
export async function keepClassList(
  transaction: Transaction,
  courseId: string,
  members: readonly Member[],
): Promise<Listing> {
  const course = await transaction.platformCourse.findUniqueOrThrow({ where: { id: courseId } });
  const { cohortId } = course;
  const subjects = members.map(({ subject }) => subject);
  const listed = { courseId, droppedAt: null };
  const before = await transaction.platformLearner.count({ where: listed });
  const leavers = await transaction.platformLearner.count({ where: { ...listed, subject: { notIn: subjects } } });
  const isEmptied = leavers >= leaversMin && leavers > before / 2;
  if (!isEmptied) await addNewcomers(transaction, course, members);
  await transaction.$executeRaw`
    update "PlatformLearner" set "droppedAt" = case when "droppedAt" is null then ${now()}::timestamptz end
    where "courseId" = ${courseId}::uuid and (subject = any(${subjects}::text[])) = ("droppedAt" is not null)`;

  await placeLearners(transaction, cohortId);
  const learners = await transaction.platformLearner.findMany({
    where: { courseId },
    include: { account: { select: { id: true, name: true, email: true } } },
    orderBy: { id: 'asc' },
  });
  const rows = await listRows(transaction, course);
  const plan = planRows(members, learners, rows);
  const isTooLong = plan.made.length > 0 && rows.length + plan.made.length > invitationsMax;
  if (!isTooLong && plan.tied.length + plan.moved.length > 0) await applyPlan(transaction, cohortId, plan);
  await markDropped(transaction, cohortId);
  if (isEmptied) return 'emptied';
  return isTooLong ? 'too-long' : 'kept';
}

/** Moodle lists a non-editing teacher as a learner, so the staff whom we know are left out. */
async function addNewcomers(transaction: Transaction, course: PlatformCourse, members: readonly Member[]) {
  const { id: courseId, cohortId, platformId } = course;
  const staff = await transaction.identity.findMany({
    where: { issuer: issuerOf(platformId), account: { memberships: { some: { cohortId, role: 'instructor' } } } },
  });
  const marks = new Set([...course.passedOver, ...staff.map(({ subject }) => subjectHash(courseId, subject))]);
  const isPassedOver = (subject: string) => [courseId, platformId].some((id) => marks.has(subjectHash(id, subject)));
  const data = members
    .filter(({ learns, subject }) => learns && !isPassedOver(subject))
    .map(({ subject }) => ({ courseId, subject }));
  await transaction.platformLearner.createMany({ data, skipDuplicates: true });
}

const listRows = (transaction: Transaction, { cohortId, platformId }: PlatformCourse): Promise<Row[]> =>
  transaction.$queryRaw`
    select id, email, section, "followsPlatform", "accountId", coalesce(
      (select subject from "Identity" where "accountId" = entry."accountId" and issuer = ${issuerOf(platformId)}),
      (select min(subject) from "PlatformLearner" join "PlatformCourse" course on course.id = "courseId"
        where "invitationId" = entry.id and "platformId" = ${platformId}::uuid)) as subject
    from "Invitation" entry where "cohortId" = ${cohortId}::uuid order by "unlistedAt" desc nulls first, id`;

async function applyPlan(transaction: Transaction, cohortId: string, { made, tied, moved, surplus }: RowPlan) {
  const invitedAt = now();
  await transaction.invitation.createMany({
    data: made.map((row) => ({
      ...row,
      cohortId,
      invitedAt,
      followsPlatform: true,
      code: newJoinCode(personalLength),
    })),
  });
  await transaction.$executeRaw`
    update "PlatformLearner" learner set "invitationId" = tied."invitationId"
    from json_to_recordset(${JSON.stringify(tied)}::json) as tied(id uuid, "invitationId" uuid)
    where learner.id = tied.id`;
  await transaction.$executeRaw`
    update "Invitation" entry set section = moved.section, "followsPlatform" = true
    from json_to_recordset(${JSON.stringify(moved)}::json) as moved(id uuid, section text) where entry.id = moved.id`;
  await transaction.invitation.deleteMany({ where: { id: { in: surplus } } });
  await placeLearners(transaction, cohortId);
  await linkRows(transaction, { cohortId });
}
