// @slow
import { expect, test } from 'vitest';
import { type Edit, mutantOf } from '#content/testing/mutants.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { figureTwoWith, judged, leadIn } from './testing/judging.ts';

const toOnePeer: Edit[] = [
  ['tick(): void {', 'tick(only?: number): void {'],
  ['this.environment.send(peer, {', 'if ((only ?? peer) === peer) this.environment.send(peer, {'],
];
const afterReply = (code: string): Edit => [
  'if (success) this.commit();',
  `const old = this.commitIndex; if (success) this.commit(); ${code}`,
];
const oneEntry: Edit = ['next - 1, next + 1', 'next - 1, next'];

const habits: Record<string, Edit[]> = {
  'sends one entry per tick': [oneEntry],
  'answers every reply with a request, for ever': [...toOnePeer, afterReply('this.tick(peer);')],
  'sends on proposals, on commits and to a peer that is behind': [
    ...toOnePeer,
    ['// A lone replica never gets a reply.', 'this.tick();'],
    afterReply('if (this.commitIndex > old) this.tick(); else if (matched < this.log.length) this.tick(peer);'),
  ],
  'starts again from the first entry after a refusal': [oneEntry, ['Math.max(matched + 1, refused)', '1']],
  'begins a term with the first entry': [['set(peer, this.log.length + 1)', 'set(peer, 1)']],
  'sends no entries until it has found the match': [
    ['next - 1, next + 1', 'next - 1, this.matchIndex.get(peer) === next - 1 ? next : 0'],
  ],
  'tells a peer only the commits that it has matched': [
    ['leaderCommit: this.commitIndex', 'leaderCommit: Math.min(this.commitIndex, this.matchIndex.get(peer)!)'],
  ],
  'saves its proposals only on a tick': [
    [['command });', 'this.save();'], 'command }); return;'],
    ['tick(): void {', 'tick(): void { this.save(); this.commit();'],
  ],
  'drops a conflict as it refuses': [
    [
      '!== prevLogTerm) return false;',
      '!== prevLogTerm) { this.log.splice(prevLogIndex - 1); this.save(); return false; }',
    ],
  ],
  'saves the cut log, and then each entry': [
    [
      'this.log = [...this.log.slice(0, index - 1), entry];',
      'this.log.length = index - 1; this.save(); this.log.push(entry); this.save();',
    ],
  ],
  'commits as a follower only on an empty request': [
    ['this.commitIndex = Math.max(', 'if (entries.length === 0) this.commitIndex = Math.max('],
  ],
  'trusts its whole log once it ends in the leader’s term': [
    [
      'Math.min(leaderCommit, index)',
      'Math.min(leaderCommit, this.log.at(-1)?.term === term ? this.log.length : index)',
    ],
  ],
  'commits an old entry that every node has': [
    ['const onMajority', 'this.commitIndex = Math.max(this.commitIndex, stored.at(-1)!); const onMajority'],
  ],
  'throws rather than drop a committed entry': [
    ['this.log = [...', "if (index <= this.commitIndex) throw new Error('committed'); this.log = [..."],
  ],
  'reads its term from the disk every time': [
    ['currentTerm: number;', 'get currentTerm() { return this.environment.disk.load()?.currentTerm ?? 0; }'],
    ['this.currentTerm = saved?.currentTerm ?? 0;', ''],
    ['this.currentTerm = term;', 'this.environment.disk.save({ currentTerm: term, log: this.log });'],
  ],
  'sends from a promise': [
    ['tick(): void {', 'tick(): void { void Promise.resolve().then(() => this.start()); } start(): void {'],
  ],
};

test.each(Object.keys(habits))('the judge passes a replica that %s', async (habit) => {
  expect(await judged(figureTwoWith(...habits[habit]!))).toMatchObject({ kind: 'explored', violations: [] });
});

test.each(Object.keys(habits).slice(0, byDepth(3, Infinity)))(
  'the judge shows Figure 8 within 40 events, in a replica that %s',
  async (habit) => {
    const { edits } = await mutantOf('raft-log', 'figure-eight');
    const lead = leadIn(await judged(figureTwoWith(...habits[habit]!, ...edits), 0));
    expect(lead).toMatchObject({
      invariant: 'leader-has-committed',
      stage: 'earlier-terms',
      cause: { invariant: 'commit-own-term' },
    });
    expect(lead!.counterexample.trace.events.length).toBeLessThanOrEqual(40);
  },
);
