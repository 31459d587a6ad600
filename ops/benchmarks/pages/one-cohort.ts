/** Turns the demo's two cohorts into one course for credit, in which an instructor has fallen behind. */
import type { Size } from '#ops/commands/demo/seed.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';

export const large: Size = { learners: 600, submissions: 40_000, withoutExam: true };

/** Returns the cohort's id. */
export async function makeOneCohort(database: PrismaClient, instructorId: string): Promise<string> {
  const { id: cohortId } = await database.cohort.findFirstOrThrow({ orderBy: { id: 'asc' } });
  await database.membership.updateMany({ where: { role: 'learner' }, data: { cohortId } });
  await database.membership.deleteMany({ where: { cohortId: { not: cohortId } } });
  await database.cohort.deleteMany({ where: { id: { not: cohortId } } });
  await database.assignment.updateMany({ data: { points: 25 } });
  await database.adjustment.updateMany({ data: { outOf: 25 } });
  // Earlier versions can hold a personal due time only as an adjustment.
  await database.$executeRaw`
    with moved as (delete from "ExamWindow" returning *)
    insert into "Adjustment" (id, "cohortId", "accountId", kata, due, reason, fraction, "createdAt")
    select id, "cohortId", "accountId", kata, due, 'Joined late.', 0, now() from moved`;
  await listOnRoster(database, cohortId);
  await askForHelp(database, cohortId, instructorId);
  await logReviews(database, cohortId);
  // The texts of every other learner await review.
  await database.$executeRaw`
    delete from "Review" r using "Writing" w
    where w.id = r."writingId" and get_byte(uuid_send(w."accountId"), 15) % 2 = 0`;
  await database.$executeRaw`vacuum analyze`;
  return cohortId;
}

/** Every learner has a student id and a section. One more in ten has not joined, and one in twenty is adjusted. */
async function listOnRoster(database: PrismaClient, cohortId: string): Promise<void> {
  const members = await database.membership.findMany({ where: { role: 'learner' }, include: { account: true } });
  const joined = members.map(({ accountId, joinedAt, account: { name, email } }) => ({
    name,
    email,
    accountId,
    joinedAt,
  }));
  const absent = joined.slice(0, joined.length / 10).map(({ name, email }) => ({ name, email: `absent-${email}` }));
  await database.invitation.createMany({
    data: [...joined, ...absent].map((person, index) => ({
      ...person,
      cohortId,
      studentId: String(20_270_000 + index),
      section: `Section ${(index % 12) + 1}`,
      code: `BENCH${String(index).padStart(11, '0')}`,
      invitedAt: members[0]!.joinedAt,
    })),
  });
  await database.adjustment.createMany({
    data: joined
      .filter((_, index) => index % 20 === 0)
      .map(({ accountId, joinedAt }) => ({
        cohortId,
        accountId,
        assignment: 'logical-clocks',
        points: 12.5,
        outOf: 25,
        fraction: 0,
        reason: 'Passed two minutes over.',
        createdAt: joinedAt,
      })),
  });
}

/** The demo's reviews have no entries in the change log. */
const logReviews = (database: PrismaClient, cohortId: string): Promise<number> => database.$executeRaw`
  insert into "Change" (id, at, "byId", "byName", "cohortId", "aboutId", "aboutName", kind, detail)
  select r.id, r."createdAt", r."reviewerId", 'Demo instructor', ${cohortId}::uuid, a.id, a.name, 'text-reviewed',
    jsonb_build_object('kata', w.kata, 'writing', w.id, 'outcome', r.outcome)
  from "Review" r join "Writing" w on w.id = r."writingId" join "Account" a on a.id = w."accountId"`;

/** Each learner has asked about their last failure and had an answer. One in ten has asked again, and is waiting. */
async function askForHelp(database: PrismaClient, cohortId: string, instructorId: string): Promise<void> {
  await database.$executeRaw`
    insert into "Conversation" (id, "cohortId", "submissionId", line, "waitingSince")
    select id, ${cohortId}::uuid, id, 3, case when row_number() over (order by id) % 10 = 0 then "createdAt" end
    from (
      select distinct on ("accountId") id, "createdAt" from "Submission" join "Membership" using ("accountId")
      where outcome = 'failed' and "sharesSince" is not null order by "accountId", "createdAt" desc) as last`;
  await database.$executeRaw`
    insert into "Comment" (id, "conversationId", "authorId", text, "createdAt")
    select gen_random_uuid(), c.id, case when turn = 2 then ${instructorId}::uuid else s."accountId" end,
      'Why does this line run before the reply has arrived? I expected the other order.',
      s."createdAt" + turn * interval '1 second'
    from "Conversation" c join "Submission" s on s.id = c."submissionId",
      generate_series(1, case when c."waitingSince" is null then 2 else 3 end) as turn`;
}

/** Rewrites every attempt, which makes each learner's work new to the site. */
export async function changeAllWork(database: PrismaClient): Promise<void> {
  await database.$executeRaw`update "Attempt" set number = number`;
  await database.$executeRaw`vacuum "Attempt"`;
}

/** A value for each parameter in a page's address. It picks the learner and the rule with the most to show. */
export async function pickExamples(database: PrismaClient, cohortId: string): Promise<Record<string, string>> {
  const [busiest] = await database.submission.groupBy({
    by: ['accountId'],
    where: { account: { memberships: { some: { cohortId, sharesSince: { not: null } } } } },
    _count: true,
    orderBy: { _count: { accountId: 'desc' } },
    take: 1,
  });
  const [rule] = await database.$queryRaw<{ kata: string; rule: string }[]>`
    select kata, rule from "Submission", string_to_table("brokenRules", ',') as rule
    group by kata, rule order by count(*) desc, rule limit 1`;
  const first = { orderBy: { id: 'asc' }, select: { id: true } } as const;
  const analysis = await database.writing.findFirstOrThrow({
    where: { kind: 'analysis', complete: true, reviews: { none: {} } },
    ...first,
  });
  const asked = await database.submission.findFirstOrThrow({
    where: { conversations: { some: { waitingSince: { not: null } } } },
    ...first,
  });
  return {
    ID: cohortId,
    ACCOUNT: busiest!.accountId,
    KATA: rule!.kata,
    RULE: rule!.rule,
    WRITING: analysis.id,
    SUBMISSION: asked.id,
  };
}
