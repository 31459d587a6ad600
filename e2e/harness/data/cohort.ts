/** A cohort of one instructor and one learner, and texts that await review. */
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { minuteMs } from '#contract/time-units.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { TestAccount } from './account.ts';

export const cohortName = 'Distributed systems, autumn';
export const sentence = 'A leader needs a majority, majorities share a node, and no node votes twice in a term.';

/** Returns the cohort's id. Without a learner, the cohort is empty. */
export async function makeCohort(
  database: PrismaClient,
  instructor: TestAccount,
  learner?: TestAccount,
): Promise<string> {
  const terms = { sharesSince: new Date(), gradesStaySince: new Date() };
  const learns = learner ? [{ accountId: learner.id, role: 'learner' as const, ...terms }] : [];
  const memberships = { create: [{ accountId: instructor.id, role: 'instructor' as const }, ...learns] };
  const joinCode = instructor.id.slice(0, 8).toUpperCase();
  const { id } = await database.cohort.create({ data: { name: cohortName, joinCode, memberships } });
  return id;
}

/** Returns the id of a text that was submitted the given number of minutes ago. */
export async function written(
  database: PrismaClient,
  accountId: string,
  what: 'analysis' | 'explanation',
  minutesAgo: number,
): Promise<string> {
  const analysis = what === 'analysis';
  const text = JSON.stringify(analysis ? goodGithubAnalysis : { sentence });
  const { id } = await database.writing.create({
    data: {
      accountId,
      kind: what,
      kata: analysis ? 'outage-postmortem' : 'raft-election',
      incident: analysis ? goodGithubAnalysis.incident : null,
      text: new TextEncoder().encode(text),
      words: analysis ? 414 : 16,
      complete: true,
      createdAt: new Date(Date.now() - minutesAgo * minuteMs),
    },
  });
  return id;
}

/** Stores failed submissions of the first kata, one a minute, ending an hour ago. */
export async function failedAnHourAgo(
  database: PrismaClient,
  { id: accountId }: TestAccount,
  rule: string,
  times: number,
): Promise<void> {
  const kata = 'logical-clocks';
  const at = (minutesAgo: number) => new Date(Date.now() - minutesAgo * minuteMs);
  const ended = {
    number: 1,
    mode: 'practice' as const,
    startedAt: at(90),
    endedAt: at(59),
    end: 'handed_in' as const,
  };
  const { id: attemptId } = await database.attempt.create({ data: { accountId, kata, contentHash: '', ...ended } });
  const counterexample = {
    seed: 1,
    schedule: [],
    violatedAt: 0,
    causes: [],
    shrunkFrom: 0,
    trace: { nodes: 1, events: [] },
  };
  const violations = [{ invariant: rule, bonus: false, message: 'It broke.', counterexample }];
  const verdict = { ...internalErrorVerdict({ id: '', kata }), kind: 'failed', violations } as Verdict;
  const work = {
    accountId,
    kata,
    attemptId,
    language: 'typescript',
    source: new Uint8Array([32]),
    state: 'done' as const,
  };
  await database.submission.createMany({
    data: Array.from({ length: times }, (_, index) => ({
      ...work,
      verdict,
      createdAt: at(60 + index),
      judgedAt: at(60 + index),
    })),
  });
}

/** Removes every cohort whose name starts with `cohortName`. */
export async function removeCohorts(database: PrismaClient): Promise<void> {
  const name = { startsWith: cohortName };
  await database.membership.deleteMany({ where: { cohort: { name } } });
  await database.cohort.deleteMany({ where: { name } });
}
