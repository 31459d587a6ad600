/** The pages that an instructor visits, as addresses in the benchmark's cohort. */
import type { PrismaClient } from '#prisma/generated/client.ts';
import { pickExamples } from './one-cohort.ts';

/** One example path per page pattern. */
export async function pagesOf(database: PrismaClient, cohortId: string): Promise<Map<string, string>> {
  const examples = await pickExamples(database, cohortId);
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
