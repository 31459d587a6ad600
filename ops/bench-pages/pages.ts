/** The pages that an instructor visits, as addresses in the demo. */
import type { PrismaClient } from '../../prisma/generated/client.ts';

/** One example path per page pattern. It picks the learner and the rule with the most to show. */
export async function pagesOf(database: PrismaClient): Promise<Map<string, string>> {
  const cohort = await database.cohort.findFirstOrThrow({ orderBy: { id: 'asc' } });
  const learner = { account: { memberships: { some: { cohortId: cohort.id, sharesSince: { not: null } } } } };
  const [busiest] = await database.submission.groupBy({
    by: ['accountId'],
    where: learner,
    _count: true,
    orderBy: { _count: { accountId: 'desc' } },
    take: 1,
  });
  const [rule] = await database.$queryRaw<{ kata: string; rule: string }[]>`
    select kata, rule from "Submission", string_to_table("brokenRules", ',') as rule
    group by kata, rule order by count(*) desc, rule limit 1`;
  const own = `/cohorts/${cohort.id}`;
  return new Map([
    ['/cohorts', '/cohorts'],
    ['/cohorts/ID', own],
    ['/cohorts/ID/learners/ACCOUNT', `${own}/learners/${busiest!.accountId}`],
    ['/cohorts/ID/rules/KATA/RULE', `${own}/rules/${rule!.kata}/${rule!.rule}`],
    ['/cohorts/ID/concepts', `${own}/concepts`],
    ['/reviews', '/reviews'],
    ...['matrix', 'attempts', 'submissions'].map((name): [string, string] => [
      `/cohorts/ID/export/${name}.csv`,
      `${own}/export/${name}.csv`,
    ]),
  ]);
}
