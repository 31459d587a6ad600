// @slow
/** A half-built node holds the stages that it has built, and learns of one mistake at a time. */
import { describe, expect, test } from 'vitest';
import type { Edit } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { chooseLead, leadOf } from '#contract/verdict/lead.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { builtUp, concluded, judged } from './testing/built-up.ts';

const held = (source: string, options = { seed: 1, effort: 0 }): number | undefined =>
  concluded(source, options).stages?.filter(({ outcome }) => outcome === 'held').length;

function leadIn(source: string) {
  const { violations, stages } = judged(source);
  return chooseLead(violations, stages);
}

const neverLoads: Edit = ['environment.disk.load()', 'null'];
const misreadsDisk: Edit = ['environment.disk.load()', 'JSON.parse(environment.disk.load())'];
const countsReplies: Edit[] = [
  ['this.votes = new Set()', 'this.votes = []'],
  ['this.votes.add(voter).size', 'this.votes.push(voter)'],
];
const countsOldVotes: Edit = ['current && message.voteGranted', 'message.voteGranted'];
const deposedWithoutTimer: Edit = ["'Leader') this.wait();", "'Leader') this.stop();"];
const heartbeatFreesVote: Edit = ['if (current) {', 'if (current) { this.votedFor = null;'];

describe('stages', { timeout: 60_000 }, () => {
  test.each([
    ['never loads', 3, builtUp(4, neverLoads)],
    ['neither saves nor loads', 3, builtUp(3, neverLoads)],
    ['never replaces a leader, and never loads', 1, builtUp(1, neverLoads)],
    ['never replaces a leader, and throws on reading its disk', 1, builtUp(1, misreadsDisk)],
    [
      'never replaces a leader, and throws on a log',
      1,
      builtUp(1, ['saved?.log ?? []', 'saved?.log[0]?.no.log ?? []']),
    ],
    ['loads no log', 4, builtUp(4, ['saved?.log ?? []', '[]'])],
    ['compares logs, but misstates its own', 4, builtUp(5, ['...this.logEnd()', 'lastLogIndex: 0, lastLogTerm: 0'])],
    ['throws on reading its log', 4, builtUp(5, ['this.log.at(-1)?.term', '(this.log[0] && this.log[99].term)'])],
    ['throws on reading its disk', 3, builtUp(5, misreadsDisk)],
    ['throws once it is deposed', 2, builtUp(5, ["'Leader') this.wait();", "'Leader') this.wiat();"])],
    ['counts every vote that arrives', 2, builtUp(5, ...countsReplies, countsOldVotes)],
    [
      'never saves, and stops its heartbeats after 5 s',
      2,
      builtUp(3, ['this.after(50', 'if (this.environment.now() < 5_000) this.after(50']),
    ],
  ])('a node that %s holds %i stages', (_, count, source) => {
    for (const seed of byDepth([1], [1, 2, 3, 4])) expect(held(source, { seed, effort: byDepth(0, 1) })).toBe(count);
  });

  test('a missing disk does not hide a vote for an older term', () => {
    const source = builtUp(3, neverLoads, ['voteGranted = current &&', 'voteGranted =']);
    expect(held(source, { seed: 1, effort: 1 })).toBe(2);
  });

  test.each(solutionsOf('raft-election').filter(({ source }) => !/Promise/.test(source)))(
    '$file holds three stages if it never saves, or never loads @full',
    ({ source }) => {
      expect(held(source.replaceAll('disk.save(', 'disk.nothing?.('))).toBe(3);
      expect(held(source.replaceAll(/[\w.#]*disk\.load\(\)/g, 'null'))).toBe(3);
    },
  );
});

describe('causes, in a node with several mistakes', { timeout: 60_000 }, () => {
  test.each([
    ['counts a vote twice, and old ones too', builtUp(3, ...countsReplies, countsOldVotes), 'leader-has-majority'],
    ['never saves, and ignores logs', builtUp(3), 'durable-before-send'],
    ['never loads, and ignores logs', builtUp(4, neverLoads), 'term-never-falls'],
    ['frees its vote at a heartbeat, and never saves', builtUp(3, heartbeatFreesVote), 'vote-kept-within-term'],
  ])('two leaders have their own cause if it %s', (_, source, invariant) => {
    const harm = judged(source).violations.find(({ harm }) => harm);
    expect(harm).toMatchObject({ headline: 'Two leaders in one term', cause: { invariant } });
  });

  test('the harm and its cause name the same voter', () => {
    const lead = leadIn(builtUp(3, neverLoads, ['[null, from].includes(this.votedFor)', 'true']));
    expect(lead?.cause?.message.split(' voted')[0]).toBe(lead?.message.split(' voted twice')[0]);
  });

  test('a leader that does not last is blamed for its missing heartbeats', () => {
    const { violations } = judged(
      builtUp(5, deposedWithoutTimer, ['this.after(50, () => this.beat())', 'this.stop()']),
    );
    expect(violations.find(({ invariant }) => invariant === 'leader-stays')?.cause?.invariant).toBe(
      'heartbeat-interval',
    );
  });

  test('a missing timer is not blamed on the missing disk', () => {
    const lead = leadIn(builtUp(3, deposedWithoutTimer));
    expect([lead?.invariant, lead?.cause]).toEqual(['election-not-late', undefined]);
  });
});

describe('sentences', { timeout: 60_000 }, () => {
  test.each([
    ['has no timer', builtUp(0), /It had never set a timer\.$/],
    ['waits too long', builtUp(5, ['150 + 150', '1_500 + 0']), /It had set a timer for 1500 ms at 0 ms\.$/],
    [
      'always waits 200 ms',
      builtUp(5, ['150 + 150', '200 + 0']),
      /last asked for votes .* had stood for the same term/,
    ],
    ['sends one heartbeat', builtUp(5, ['50, () => this.beat()', '50, () => {}']), /Its last timer had fired at /],
    [
      'ignores heartbeats',
      builtUp(5, ["'Follower'; this.wait();", "'Follower';"]),
      /should then have waited .* never cancelled\.$/,
    ],
  ])('the verdict says what a node last did if it %s', (_, source, words) => {
    expect(leadIn(source)?.message).toMatch(words);
  });

  test('a deposed leader learns that it should have started its timer, and where it cancelled its last', async () => {
    const source = builtUp(5, deposedWithoutTimer);
    const lead = leadOf(await judge.grade({ kata: 'raft-election', language: 'javascript', source, seed: 1 }));
    expect(lead?.message).toMatch(/as leader .* should have started its election timer .* cancelled its last timer/);
    expect(source.split('\n')[lead!.line! - 1]).toContain('clearTimer');
  });

  test.each([
    ['that never answers has not refused a vote', builtUp(0), 'vote-granted-when-free'],
    ['that votes twice has cast the vote on its disk', builtUp(5, heartbeatFreesVote), 'saved-vote-is-of-saved-term'],
  ])('a node %s', (_, source, rule) => {
    const broken = judged(source).rules?.filter(({ outcome }) => outcome === 'broken');
    expect(broken?.map(({ id }) => id)).not.toContain(rule);
  });
});
