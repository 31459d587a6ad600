/** A verdict states only what its execution shows. Each test plays one schedule on ZooKeeper. */
import { expect, test } from 'vitest';
import { zooKeeper } from '#content/katas/election-on-zookeeper/world/coordination.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import go from '../../words/go.json' with { type: 'json' };
import { playElection } from '../../world/play.ts';
import type { Schedule } from '../../world/schedule.ts';
import { booksOf } from '../books/books.ts';
import { blink, fault, schedule, stop, trouble } from '../schedules/building-blocks.ts';
import { handlesErrors } from './conduct.ts';
import { noLitter } from './litter.ts';
import type { ElectionRule } from './rule.ts';
import { aLeaderOnceFaultsStop } from './succession.ts';

/** A lone node connects, and then runs `body`. It also runs `onConnected` at each CONNECTED. */
async function messageOf(rule: ElectionRule, { body = '', onConnected = '' }, parts: Partial<Schedule>) {
  const source = `export class Candidate {
    constructor(env) { this.env = env; }
    async start() {
      const zk = this.env.connect((state) => { if (state === 'CONNECTED') { ${onConnected} } });
      await this.env.sleep(100);
      ${body}
    }
    async stop() {}
  }`;
  const subject = subjectOf(inProcessProgram(source, { inSteps: true }));
  const election = await inTime(playElection(zooKeeper, schedule({ starts: [0], ...parts }), subject, silent));
  return rule.check(booksOf(election))!.message;
}

const look = "zk.exists('/jobs')";
const blinks = { faults: [fault(500, 0, blink)] };

test('a verdict does not call DISCONNECTED the last news of a node that has reconnected', async () => {
  const message = await messageOf(aLeaderOnceFaultsStop, { onConnected: look }, blinks);
  expect(message).toContain('last call was `exists');
  expect(message).not.toContain('DISCONNECTED');
});

test('a verdict names a CONNECTED that the node ignored', async () => {
  expect(await messageOf(aLeaderOnceFaultsStop, { body: look }, blinks)).toContain('it heard was `CONNECTED`');
});

test('a verdict in Go does not guess why a stopped node sent no call', async () => {
  const fact = 'It had made no call since it was told to stop.';
  expect(await messageOf(noLitter(zooKeeper.words), {}, { faults: [fault(500, 0, stop)] })).toContain(fact);
  expect(go.verdicts[fact]).toBe('It had sent no call since `ctx` was cancelled.');
});

test('a verdict admits that an error may come from either of two calls that failed together', async () => {
  const body = `await Promise.all([${look}, zk.getChildren('/jobs').catch(() => {})]);`;
  const troubles = [trouble({ call: 'exists', kind: 'lost-call' })];
  expect(await messageOf(handlesErrors, { body }, { troubles })).toContain('or a call that failed with it');
});

test('a verdict says how seldom a slow loop called', async () => {
  const body = `for (;;) { ${look}; await this.env.sleep(7_000); }`;
  expect(await messageOf(aLeaderOnceFaultsStop, { body }, {})).toContain('`exists` calls were 7000 ms apart');
});
