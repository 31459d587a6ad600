import { expect, test } from 'vitest';
import { playerOf } from '#content/levels/testing/games.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { offeredIn, steeredSchema } from '#contract/game/steering.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { randomOf } from '#grader/sim/random.ts';
import { program } from '../../levels/program.ts';
import steer from './index.ts';

const openingOf = (ids: number[]) => ({ kind: 'level', setup: { ids, disks: ids.map(() => null) } }) as const;
const after = (moves: string[], source = program) => playerOf(steer, source)({ opening: openingOf([0, 1, 2]), moves });
const rowsAfter = async (moves: string[], source = program) =>
  (await after(moves, source)).groups[0]!.choices.map(({ detail }) => detail);
const commit = ['elect 0', 'propose 0', 'deliver request 0>1 t1 i0+1 c0', 'deliver success 1>0 t1 i1'];

test('a game describes each move, and shows each node’s log', async () => {
  const { told, logs } = await after([...commit, 'tick 0', 'deliver request 0>2 t1 i1+0 c1', 'crash 1']);
  expect(told).toEqual([
    'Elect node 0: leader, term 1',
    'Propose to node 0: appends “a”',
    'Deliver request with “a” 0 → 1: accepts; appends “a”',
    'Deliver success 1 → 0: hears node 1; commits “a”',
    'Tick node 0: sends requests',
    'Deliver heartbeat 0 → 2: refuses; follower, term 1',
    'Crash node 1',
  ]);
  const entries = [{ term: 1, command: 'a' }];
  expect(logs!.rows).toMatchObject([
    { entries, commitIndex: 1 },
    { entries, commitIndex: null },
    { entries: [], commitIndex: 0 },
  ]);
});

test('a player learns why a node cannot win, and cannot elect it', async () => {
  expect(await rowsAfter(commit)).toEqual([
    'leads term 1',
    'can win term 2 with node 2’s vote',
    'can’t win: voters have newer logs',
  ]);
  await expect(after([...commit, 'elect 2'])).rejects.toThrow('"impossible","index":4');
  expect(await rowsAfter(['crash 0', 'crash 1'])).toContain('can’t win: too many nodes are down');
  const runsAhead = program.replace('currentTerm = term;', 'currentTerm = term + 1;');
  expect(await rowsAfter(['elect 0'], runsAhead)).toContain('can’t win: a node made up a term');
});

test('an old leader goes on, unless the election needs its vote', async () => {
  expect(await rowsAfter(['elect 0', 'elect 1'])).toContain('leads term 1');
  expect(await rowsAfter(['elect 0', 'crash 2', 'elect 1'])).not.toContain('leads term 1');
});

test('proposals end before a log is too long for the world', async () => {
  const position = await after(['elect 0', ...Array<string>(100).fill('propose 0')]);
  expect(offeredIn(position).filter((move) => /^(tick|propose)/.test(move))).toEqual(['tick 0']);
});

test.each([
  ['throw new Error("boom");', 'Error: boom'],
  ['this.log = [7]; return;', 'log holds 7'],
])('a voter that runs %s ends the election and the game', async (code, error) => {
  const position = await after(['elect 0'], program.replace('follow(term) {', `$& ${code}`));
  expect(position.threw?.error).toContain(error);
  expect(position.marks).toMatchObject([{ lane: 1, title: 'fails' }]);
  expect(offeredIn(position)).toEqual([]);
});

const rightPrograms = [...solutionsOf('raft-log'), { file: 'the levels’ program', source: program }];
const verbs = [
  'elect',
  'propose',
  'tick',
  'drop',
  'duplicate',
  'crash',
  'restart',
  'restart',
  ...Array<string>(8).fill('deliver'),
];

test.each(rightPrograms)('no random moves harm $file', async ({ source }) => {
  const play = playerOf(steer, source);
  let electionsAfterCommits = 0;
  for (let seed = 0; seed < byDepth(3, 100); seed++) {
    const random = randomOf(seed);
    const game = { opening: openingOf([12, 7, 30, 0, 4].slice(0, 1 + (seed % 5))), moves: [] as string[] };
    let position = await play(game);
    while (game.moves.length < byDepth(50, 120)) {
      const verb = random.pick(verbs);
      const offered = offeredIn(position).filter((move) => move.startsWith(verb));
      if (offered.length === 0) continue;
      if (verb === 'elect' && position.told.some((line) => line.includes('commits'))) electionsAfterCommits++;
      // Mostly recent messages, or hardly anything would commit.
      game.moves.push(random.pick(random.chance(0.7) ? offered.slice(-3) : offered));
      position = await play(game);
      expect(position.threw).toBeUndefined();
    }
    steeredSchema.parse({ kind: 'position', position });
    expect(position.breaches).toEqual([]);
  }
  expect(electionsAfterCommits).toBeGreaterThan(0);
});
