import { expect, test } from 'vitest';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import type { RaftSchedule } from '../schedules/schedule.ts';
import { Player } from './player.ts';

/** One node, with no peers and no faults. */
const alone: RaftSchedule = {
  world: {
    ids: [4],
    disks: [null],
    seed: 1,
    commonDraws: 0,
    faults: [],
    moments: [],
    fates: null,
    calmAt: 300,
    endAt: 6_300,
    network: { delayMinMs: 1, delayMaxMs: 5, loss: 0, duplication: 0, spike: 0, spikeMs: 80 },
  },
  triggers: [],
  peers: { kind: 'submission' },
  liveness: { connected: [0], rule: 'leader-elected' },
};

/**
 * Returns the findings for a node that runs `start` when it starts. It can call `lead` and `follow`, its only two
 * roles.
 */
function found(start: string) {
  const source = `export class Node {
    constructor(environment) { Object.assign(this, { environment, id: environment.id, currentTerm: 0, votedFor: null, state: 'Follower', log: [] }); }
    start() { const after = (ms, act) => this.environment.setTimer(ms, () => act.call(this)); ${start} }
    lead() { this.currentTerm += 1; this.votedFor = this.id; this.state = 'Leader'; }
    follow() { this.state = 'Follower'; }
    receive() {}
  }`;
  const { findings } = new Player([]).play(alone, subjectOf(inProcessProgram(source)), silent);
  return Object.fromEntries([...findings].map(([id, { message }]) => [id, message]));
}

test('a leader without peers may stay idle, whether it won before the calm or during it', () => {
  expect(found('after(200, this.lead);')).toEqual({});
  expect(found('after(900, this.lead);')).toEqual({});
});

test('the judge catches a leader that steps down in the first event after the faults end', () => {
  expect(found('after(200, this.lead); after(3_000, this.follow); after(3_200, this.lead);')).toEqual({
    'leader-stays':
      'Node 4 became leader of term 1 at 200 ms, and everyone followed it by 385 ms. Nothing failed after that, but node 4 became a follower at 3000 ms.',
  });
});

test('neither a former leader nor a node that never led counts as a leader', () => {
  for (const start of ['after(100, this.lead); after(200, this.follow);', ''])
    expect(found(start)).toEqual({ 'leader-elected': expect.stringContaining('After 6,000 ms, there was no leader') });
});
