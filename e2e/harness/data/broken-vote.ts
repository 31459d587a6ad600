/** Stored submissions that break a Raft rule, so that no judge has to find the violation each time. */
import { hourSeconds, minuteMs } from '#contract/time-units.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { TestAccount } from './account.ts';

const brokenRule = 'durable-before-send';

const kata = 'raft-election';
const message = 'Node 0 sent node 1 a RequestVote of term 1 at 152.5 ms, while its disk still said term 0.';
const request = {
  id: 0,
  from: 0,
  to: 1,
  type: 'RequestVote',
  body: { term: 1, candidateId: 0, lastLogIndex: 0, lastLogTerm: 0 },
};
const asleep = { currentTerm: 0, votedFor: null, state: 'Follower' };
const awake = { currentTerm: 1, votedFor: 0, state: 'Candidate' };
const trace = {
  nodes: 2,
  events: [
    { at: 0, node: 0, kind: 'start', state: asleep, ledger: { disk: null } },
    { at: 152.5, node: 0, kind: 'timer', sent: [request], state: awake, ledger: { disk: null } },
  ],
};
const verdict = {
  kind: 'failed',
  kata,
  suite: '9b0f5335a7e0',
  seed: 1,
  schedules: 260,
  events: 14_104,
  elapsedMs: 610,
  traceHash: '779de52ef383e90f',
  coverage: {},
  invariants: 26,
  violations: [
    {
      invariant: brokenRule,
      bonus: false,
      message,
      counterexample: { seed: 1, schedule: [], violatedAt: 1, causes: [1], shrunkFrom: 5, trace },
    },
  ],
} as Verdict;

/** Creates an open timed attempt with that many submissions, the last one a minute ago. */
export async function breakVotes(
  database: PrismaClient,
  { id: accountId }: Pick<TestAccount, 'id'>,
  times: number,
): Promise<void> {
  const ago = (minutes: number): Date => new Date(Date.now() - minutes * minuteMs);
  const { id: attemptId } = await database.attempt.create({
    data: {
      accountId,
      kata,
      number: 1,
      mode: 'timed',
      contentHash: '',
      limitSeconds: hourSeconds,
      startedAt: ago(times * 5),
      deadlineAt: ago(times * 5 - 60),
    },
  });
  for (let left = times; left > 0; left--) {
    const source = new TextEncoder().encode(`export class Node {} // try ${times - left + 1}\n`);
    const createdAt = ago(left * 4 - 3);
    await database.submission.create({
      data: { accountId, kata, attemptId, source, verdict, createdAt, language: 'typescript', state: 'done' },
    });
  }
}
