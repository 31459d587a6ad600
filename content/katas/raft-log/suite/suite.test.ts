// @slow
import { expect, test } from 'vitest';
import { type Edit, mutantOf, mutantsOf, sampleOf } from '#content/testing/mutants.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { expectToReplay } from '#grader/kit/testing/replaying.ts';
import { asData } from '../world/schedule.ts';
import { shownSchedule } from '../world/visible.ts';
import suite from './index.ts';
import { figureTwoWith, judged, leadIn } from './testing/judging.ts';

test('one seed keeps its trace hash', async () => {
  expect((await judged(figureTwoWith(), 60)).traceHash).toBe('e2ae4e546766443e');
});

test('Figure 8 is told in four steps: two rival entries, a commit and an election', async () => {
  const { causes, trace } = leadIn(
    await judged((await mutantOf('raft-log', 'figure-eight')).source, 0),
  )!.counterexample;
  expect(causes.map((event) => trace.events[event])).toMatchObject([
    { node: 0, state: { log: [{ term: 1, command: 'a' }] } },
    { node: 2, state: { log: [{ term: 2, command: 'b' }] } },
    { node: 0, state: { currentTerm: 3, commitIndex: 1 } },
    { node: 2, ledger: { call: 'lead', given: 4, lost: { index: 1, term: 1, command: 'a' } } },
  ]);
});

test.each(['counts-old-terms-reply', 'keeps-old-matches'])(
  'a directed schedule costs %s a committed entry',
  async (name) => {
    expect(leadIn(await judged((await mutantOf('raft-log', name)).source, 0))).toMatchObject({
      invariant: 'leader-has-committed',
      cause: { invariant: 'commit-needs-majority', message: expect.stringContaining('was from term 1') as string },
    });
  },
);

test('the verdict says what a leader knew, if it counted a peer that has since lost the entry', async () => {
  const message = /it knew of saved copies on only .* The reply that it received .* says nothing about term/;
  expect(leadIn(await judged((await mutantOf('raft-log', 'every-node-once-had-it')).source, 0))).toMatchObject({
    invariant: 'leader-has-committed',
    cause: { invariant: 'commit-own-term', message: expect.stringMatching(message) as string },
  });
});

test.each([
  ['waits-for-everyone', 'committing'],
  ['copies-leaders-commit', 'bad-network'],
  ['trusts-own-term', 'bad-network'],
  ['stuck-behind-match', 'new-leaders'],
])('%s breaks the stage %s with any seed', async (name, stage) => {
  expect(leadIn(await judged((await mutantOf('raft-log', name)).source, 0))).toMatchObject({ stage });
});

test.each<[string, Edit]>([
  ['AppendEntries.prevLogTerm is undefined', ['this.termAt(next - 1)', 'this.log[next - 2]?.term']],
  ['AppendEntries.entries holds undefined', ['this.log.slice(next - 1, next + 1)', '[this.log[next - 1]]']],
  ['The saved log has 1000000000 entries', ['log: this.log }', 'log: new Array(1e9) }']],
  ['tick() returned a promise', ['tick(): void', 'async tick()']],
  ['Replica has no propose() method', ['propose(command', 'submit(command']],
  ['setTimer is not a function', ['const saved', 'environment.setTimer(1, () => {}); const saved']],
])('a misuse gets the error “%s”', async (error, edit) => {
  expect(await judged(figureTwoWith(edit))).toMatchObject({
    kind: 'crashed',
    error: expect.stringContaining(error) as string,
  });
});

test.each(sampleOf(await mutantsOf('raft-log')))(
  'the counterexamples of $file replay, and pass once it is mended',
  (mutant) => expectToReplay(suite, inProcessProgram(mutant.source), inProcessProgram(mutant.solution)),
);

test.each<[string, ScheduleEntry[]]>([
  ['a fault strikes after calmAt', [{ kind: 'crash', at: 5_000, node: 0 }]],
  ['at must be a number from 0 to', [{ kind: 'tick', at: 5_000, nodes: [0] }]],
  ['nodes lists a node twice', [{ kind: 'elect', at: 1, nodes: [0, 1, 1] }]],
  ['the log’s terms fall', [{ kind: 'disk', node: 0, term: 2, log: [2, 1] }]],
  ['the logs on the first disks conflict', [1, 2].map((term) => ({ kind: 'disk', node: term, term, log: [term] }))],
  ['the schedule has 61 proposals', Array.from({ length: 60 }, () => ({ kind: 'propose', at: 1, nodes: [0] }))],
])('a replay is refused with “%s”', (why, added) => {
  const replay = { seed: 1, schedule: [...asData(shownSchedule), ...added] };
  expect(() => suite.open(inProcessProgram(figureTwoWith()), { seed: 1, schedules: 1, replay })).toThrow(why);
});

test.each<[string, ...Edit[]]>([
  ['All three nodes committed the same log'],
  ['Nobody led', ["this.state = 'Leader';", '']],
  ['The leader added no entry', ['this.log.push({ term: this.currentTerm, command });', '']],
  ['The log was not copied', ['next - 1, next + 1', '0, 0']],
  ['The log was copied, but not committed everywhere', ['leaderCommit: this.commitIndex', 'leaderCommit: 0']],
  ['The messages never stopped', ['if (success) this.commit();', 'this.tick(); this.tick();']],
  ['Two commands committed at one index', ['index - 1), entry]', "index - 1), { term, command: 'x' }]"]],
  ['A node’s state doesn’t fit the contract', ['commitIndex = 0', 'commitIndex = -1']],
])('Run can say “%s”', (headline, ...edits) => {
  expect(suite.run(inProcessProgram(figureTwoWith(...edits)), { seed: 1 })).toMatchObject({ summary: { headline } });
});
