import { expect, test } from 'vitest';
import { playerOf } from '#content/levels/testing/games.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { offeredIn, steeredSchema } from '#contract/game/steering.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { randomOf } from '#grader/sim/random.ts';
import { program } from '../../levels/program.ts';
import steer from './index.ts';

const opening = { kind: 'level', setup: { logs: [[], [], []] } } as const;
const after = (moves: string[], source = program) => playerOf(steer, source)({ opening, moves });
const election = ['fire 0', 'deliver request 0>1 t1', 'deliver answer 1>0 t1'];

test('a game describes each move and its effect', async () => {
  const { told, lanes } = await after([...election, 'drop heartbeat 0>1 t1', 'crash 1', 'restart 1', 'fire 0']);
  expect(told).toEqual([
    'Fire node 0’s timer: candidate, term 1',
    'Deliver vote request 0 → 1: votes for node 0; follower, term 1',
    'Deliver vote 1 → 0: 2 of 3 votes; leader of term 1',
    'Drop heartbeat 0 → 1',
    'Crash node 1',
    'Restart node 1: term 1, voted for 0',
    'Fire node 0’s timer: sends heartbeats',
  ]);
  expect(lanes.map(({ status }) => status)).toEqual(['Leader', 'Follower', 'Follower']);
});

test('a follower’s stray request is not a second vote', async () => {
  const source = program.replace('this.answerVote(from, ok);', '$& this.askForVotes();');
  const { flights, breaches } = await after(election.slice(0, 2), source);
  expect(flights.at(-1)).toMatchObject({ title: 'Vote request', detail: 'node 1 → 2, term 1' });
  expect(breaches).toEqual([]);
});

test('a node that is down has no timer, and its messages wait for it', async () => {
  const concerning1 = async (moves: string[]) => offeredIn(await after(moves)).filter((move) => /[ >]1\b/.test(move));
  expect(await concerning1(['fire 0', 'crash 1'])).toEqual([
    'drop request 0>1 t1',
    'duplicate request 0>1 t1',
    'restart 1',
  ]);
  expect(await concerning1(['fire 0', 'crash 1', 'restart 1'])).toContain('deliver request 0>1 t1');
});

test.each(['deliver', 'drop'])('a message is gone after “%s”, and the others keep their letters', async (verb) => {
  const moves = ['fire 0', `${verb} request 0>1 t1`];
  expect((await after(moves)).flights[0]).toMatchObject({ letter: 'B', detail: 'node 0 → 2, term 1' });
  await expect(after([...moves, 'deliver request 0>1 t1'])).rejects.toThrow('"impossible","index":2');
});

test.each([
  ['throw new Error("boom");', 'Error: boom'],
  ['this.env.send(9, m);', 'send was called with 9 as the receiver'],
  ['this.state = "Boss"; return;', 'state is "Boss"'],
])('a node that runs %s ends the game with its error', async (code, error) => {
  const position = await after(election.slice(0, 2), program.replace('receive(from, m) {', `$& ${code}`));
  expect(position.threw?.error).toContain(error);
  expect(offeredIn(position)).toEqual([]);
});

test.each(solutionsOf('raft-election'))('no random moves break $file', async ({ source }) => {
  const play = playerOf(steer, source);
  let leaders = 0;
  for (let seed = 0; seed < byDepth(2, 100); seed++) {
    const random = randomOf(seed);
    const logs = [[1, 2], [1, 1, 1], [1, 2], [], [2]].slice(0, 2 + (seed % 4));
    const game = { opening: { ...opening, setup: { logs } }, moves: [] as string[] };
    let position = await play(game);
    while (game.moves.length < 40) {
      const weighted = offeredIn(position).flatMap((move) => Array(/^(deliver|restart)/.test(move) ? 6 : 1).fill(move));
      game.moves.push(weighted[random.uint32() % weighted.length]);
      position = await play(game);
    }
    steeredSchema.parse({ kind: 'position', position });
    expect(position.breaches).toEqual([]);
    expect(new Set(position.flights.map(({ letter }) => letter)).size).toBe(position.flights.length);
    if (position.marks.some(({ stroke }) => stroke === 'settled')) leaders++;
  }
  expect(leaders).toBeGreaterThan(0);
});
