/** The pages that an instructor visits, as addresses in the benchmark's cohort. */
import type { PrismaClient } from '#prisma/generated/client.ts';

/** One example path per page pattern. It picks the learner and the rule with the most to show. */
export async function pagesOf(database: PrismaClient, cohortId: string): Promise<Map<string, string>> {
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
  const examples: Record<string, string> = {
    ID: cohortId,
    ACCOUNT: busiest!.accountId,
    KATA: rule!.kata,
    RULE: rule!.rule,
    WRITING: analysis.id,
    SUBMISSION: asked.id,
  };
  return new Map(patterns.map((page) => [page, page.replaceAll(/[A-Z]+/g, (name) => examples[name]!)]));
}

const patterns = [
  '/cohorts',
  '/cohorts/ID',
  '/cohorts/ID/learners/ACCOUNT',
  // Its links to the next and the previous learner need the whole board.
  '/cohorts/ID/learners/ACCOUNT?show=stuck',
  '/cohorts/ID/rules/KATA/RULE',
  '/cohorts/ID/rules/KATA/RULE/class',
  '/cohorts/ID/concepts',
  '/cohorts/ID/course',
  '/cohorts/ID/assignments/KATA',
  '/cohorts/ID/people',
  '/cohorts/ID/incidents',
  '/cohorts/ID/changes',
  '/reviews?cohort=ID',
  '/reviews/WRITING?cohort=ID&kind=analysis',
  '/reviews/explanations/KATA?cohort=ID',
  '/submissions/SUBMISSION',
  ...['gradebook.xlsx', 'gradebook.csv', 'matrix.csv', 'attempts.csv', 'submissions.csv'].map(
    (file) => `/cohorts/ID/export/${file}`,
  ),
];
