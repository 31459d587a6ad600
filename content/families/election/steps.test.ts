// @slow
import { describe, expect, test } from 'vitest';
import { builtBySteps, expectToFollowSteps, sharesOfSteps } from '#content/testing/follows-steps.ts';
import { applied } from '#content/testing/mutants.ts';
import { expectToFallShort, type StepMistake } from '#content/testing/step-mistakes.ts';
import { testOmissions } from '#content/testing/step-omissions.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { stepsPassed } from '#contract/verdict/steps.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { onEtcd, onZooKeeper } from './testing/from-the-starter.ts';
import { inGo, inPython } from './testing/in-further-languages.ts';

const timeout = { timeout: 600_000 };
const etcd = 'election-on-etcd';
const zooKeeper = 'election-on-zookeeper';

for (const [kata, language, steps, tags] of [
  [etcd, 'javascript', onEtcd, ' @full'],
  [zooKeeper, 'javascript', onZooKeeper, ' @full'],
  [etcd, 'python', inPython, ' @full'],
  [etcd, 'go', inGo, ' @go @full'],
] as const)
  describe(`${kata} in ${language}`, () => {
    test('no step needs more than a third of the lines', async () => {
      const shares = await sharesOfSteps(language, builtBySteps(kata, language, steps));
      expect(Math.max(...shares)).toBeLessThanOrEqual(1 / 3);
    });

    test(`a learner who follows the steps gains one with each submission${tags}`, timeout, () =>
      expectToFollowSteps(kata, language, builtBySteps(kata, language, steps)),
    );
  });

testOmissions(etcd, builtBySteps(etcd, 'javascript', onEtcd), [
  ['a lease for its key', 'every-key-has-a-lease', ['this.create(election, ID)', 'this.create(election)']],
  ['keep-alives', 'steps-down-in-time', ['await etcd.leaseKeepAlive(ID);', '']],
  ['stepping down', 'follows-before-it-lets-go', ['this.env.follow();', '']],
  ['a rising token', 'tokens-rise', ['lead(won.revision)', 'lead(1)']],
  ['a check after an await', 'stops', ['length > 0 || this.stopped', 'length > 0']],
  [
    'a timer from the start',
    'steps-down-in-time',
    [['lead(won.revision);', 'this.followAt(deadline);'], 'lead(won.revision);'],
  ],
  ['giving up after the deadline', 'a-leader-once-faults-stop', [' || this.env.now() >= deadline', '']],
  [
    'a look at the clock',
    'leads-with-a-claim',
    [['if (this.env.now() >= deadline) return;', 'this.env.lead('], 'this.env.lead('],
  ],
]);

testOmissions(zooKeeper, builtBySteps(zooKeeper, 'javascript', onZooKeeper), [
  ['campaigning', 'a-leader-once-faults-stop', ['this.campaign();', '']],
  ['a sequential child', 'a-leader-once-faults-stop', ['EPHEMERAL_SEQUENTIAL', 'EPHEMERAL']],
  ['sorting the queue', 'one-leader', ['queue.sort((a, b) => numberOf(a) - numberOf(b));', '']],
  ['closing its session', 'stops', ['await this.zk.close().catch(() => {});', '']],
  ['watching the node ahead', 'no-herd', ['queue[place - 1]', 'queue[0]']],
  ['a flag', 'leads-with-a-claim', ['this.stopped = true;', '']],
  ['another look', 'hands-over', ['return this.look();', 'return;']],
  ['stepping down', 'steps-down-in-time', [['by itself', '  this.environment.follow();'], 'by itself']],
  ['a new session', 'a-leader-once-faults-stop', [['undefined;', 'this.connect();'], 'undefined;']],
  ['its session in the name', 'no-litter', ['/${this.zk.sessionId}-`', '/n-`']],
]);

describe('a usual mistake falls short at its own step @full', timeout, () => {
  test.each<StepMistake>([
    ['Enter the election', 'leads-with-a-claim', ['if (!won.succeeded) return;', '']],
    ['Step down when stopped', 'stops', ['if (this.stopped) return;', '']],
    ['Step down in time', 'steps-down-in-time', ['sentAt + TTL', 'this.env.now() + TTL']],
  ])('on etcd, “%s” names %s', (...mistake) => expectToFallShort(etcd, onEtcd, mistake));

  test.each<StepMistake>([
    ['Join the queue', 'only-ephemeral-children', ['EPHEMERAL_SEQUENTIAL', 'PERSISTENT_SEQUENTIAL']],
    ['Join the queue', 'no-litter', ['if (!this.path) {', '{']],
    ['Lead when you are first', 'tokens-rise', ['lead(numberOf(this.path))', 'lead(1)']],
    ['Step down when stopped', 'follows-before-it-lets-go', ['this.environment.follow();', '']],
    ['Stop at any moment', 'leads-with-a-claim', [['if (this.stopped) return;', 'queue.sort'], 'queue.sort']],
    ['Step down in time', 'steps-down-in-time', ["case 'DISCONNECTED':", "case 'EXPIRED':"]],
  ])('on ZooKeeper, “%s” names %s', (...mistake) => expectToFallShort(zooKeeper, onZooKeeper, mistake));

  test('on ZooKeeper, an ephemeral queue gains no step, and the verdict names its mode', async () => {
    const source = applied([["'PERSISTENT'", "'EPHEMERAL'"]], builtBySteps(zooKeeper, 'javascript', onZooKeeper)[1]!);
    const verdict = await judge.grade({ kata: zooKeeper, language: 'javascript', source, seed: 1 });
    expect(stepsPassed(verdict)?.passed).toBe(0);
    expect(leadOf(verdict)?.invariant).toBe('only-ephemeral-children');
  });
});
