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

/** Fewer may all drop a course by chance. */
const classSizeMin = 3;

const wasReset =
  'The platform lists none of this cohort’s learners any more, so its newcomers are left out. If the course was reset, archive the cohort, and click a link to start a new term.';

/** Returns why it left people out, or null. The caller must hold the cohort's lock. */
export async function keepClassList(
  transaction: Transaction,
  courseId: string,
  members: readonly Member[],
): Promise<string | null> {
  const course = await transaction.platformCourse.findUniqueOrThrow({ where: { id: courseId } });
  const { cohortId } = course;
  const subjects = members.map(({ subject }) => subject);
  const stayed = await transaction.platformLearner.count({ where: { courseId, subject: { in: subjects } } });
  // Next term's class must not get this term's zeros.
  const isReset = stayed === 0 && (await transaction.platformLearner.count({ where: { courseId } })) >= classSizeMin;
  if (!isReset) await addNewcomers(transaction, course, members);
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
  if (rows.length + plan.made.length > invitationsMax && plan.made.length > 0)
    return `The class list would bring the roster to more than ${invitationsMax} people.`;
  if (plan.tied.length + plan.moved.length > 0) await applyPlan(transaction, cohortId, plan);
  await markDropped(transaction, cohortId);
  return isReset ? wasReset : null;
}

/** Moodle lists a non-editing teacher as a learner, so the staff whom we know are left out. */
async function addNewcomers(transaction: Transaction, course: PlatformCourse, members: readonly Member[]) {
  const { id: courseId, cohortId, platformId } = course;
  const staff = await transaction.identity.findMany({
    where: { issuer: issuerOf(platformId), account: { memberships: { some: { cohortId, role: 'instructor' } } } },
  });
  const passedOver = new Set([...course.passedOver, ...staff.map(({ subject }) => subjectHash(platformId, subject))]);
  const data = members
    .filter(({ learns, subject }) => learns && !passedOver.has(subjectHash(platformId, subject)))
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
