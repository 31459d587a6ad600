import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { levelSets } from '#content/level-sets.ts';
import { playableLevelSchema, winSchema } from '#contract/game/level.ts';
import { movesMax, steeredSchema, offeredIn, type Position } from '#contract/game/steering.ts';
import { withClock } from '#domain/clock.ts';
import { waysToWin } from '#ops/commands/demo/wins.ts';
import { database } from '#server/database.ts';
import { limits } from '#server/requests/limit/limits.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { cohortOf, learnerIn } from '../review/testing/classroom.ts';
import { findLevel } from './queries.ts';
import { answerPosition, answerLevel, answerWin } from './requests.ts';
import { claim, post, withPass } from './testing/player.ts';

withServerDatabase();

const set = levelSets[0]!;
const { kata } = set;
const level = set.levels[0]!;
const first = { kata, level: '1' };
const moves = level.shortest;

const player = async (of = kata) => withPass(await someActor(), of);
const winsOf = ({ id }: Actor) => database().win.findMany({ where: { accountId: id } });

async function expectRefusal(answer: Promise<Response>, status: number, words: string): Promise<void> {
  const response = await answer;
  const refusal = { kind: 'refused', message: expect.stringMatching(words) as string };
  expect([response.status, await response.json()]).toEqual([status, refusal]);
}

async function expectAllRefuse(actor: Actor | null, status: number, words: string, address = first): Promise<void> {
  await expectRefusal(answerLevel(actor, address), status, words);
  for (const answer of [answerPosition, answerWin])
    await expectRefusal(answer(actor, address, post({ moves })), status, words);
  if (actor) expect(await winsOf(actor)).toEqual([]);
}

describe('a level', () => {
  it('a cohort keeps a level closed until the learner has a valid pass of its kata', async () => {
    await expectAllRefuse(null, 401, 'signed out');
    const clock = { mode: 'timed', limitSeconds: 3600, deadlineAt: new Date() } as const;
    const cohort = await cohortOf();
    const gaveUp = await withPass(await learnerIn(cohort), kata, { ...clock, end: 'abandoned' });
    for (const actor of [await learnerIn(cohort), await withPass(await learnerIn(cohort), 'logical-clocks'), gaveUp]) {
      await expectAllRefuse(actor, 403, 'closed until you pass');
      expect((await findLevel(actor, kata, '1'))!.access.kind).toBe('not-passed');
    }
  });

  it('a level opens for an instructor, unless they also learn', async () => {
    const instructor = await someActor();
    const assistant = await learnerIn(await cohortOf(instructor));
    await cohortOf(assistant);
    expect((await answerLevel(instructor, first)).status).toBe(200);
    expect(await findLevel(instructor, kata, '1')).toMatchObject({ teaches: true, next: { number: 2 } });
    await expectAllRefuse(assistant, 403, 'pass');
  });

  it('a level is found only by its kata and its plain number', async () => {
    const actor = await player();
    for (const number of ['0', '01', '1.0', '-1', 'length', level.id, String(set.levels.length + 1)])
      await expectAllRefuse(actor, 404, 'not found', { kata, level: number });
    await expectAllRefuse(actor, 404, 'not found', { kata: 'logical-clocks', level: '1' });
  });

  it('a level comes without its id and lesson, and stays out of caches', async () => {
    const response = await answerLevel(await player(), first);
    expect(response.headers.get('cache-control')).toBe('no-store');
    expect(playableLevelSchema.strict().parse(await response.json()).hints).toEqual(level.hints);
  });
});

describe.each(levelSets)('a forged win of $name', ({ kata, levels }) => {
  const { shortest } = levels[0]!;
  it.each([
    ['no moves', [], 'must reach the goal'],
    ['too few moves', shortest.slice(0, -1), 'must reach the goal'],
    ['an invented move', ['win\u0000', ...shortest], 'Move 1 isn’t possible'],
    ['moves out of order', shortest.toReversed(), 'isn’t possible'],
    ['another level’s moves', levels.at(-1)!.shortest, 'possible|must reach'],
  ])('a win is refused if it has %s', async (_how, forged, words) => {
    const actor = await player(kata);
    await expectRefusal(claim(actor, kata, 1, forged), 422, words);
    expect(await winsOf(actor)).toEqual([]);
  });

  it('a win is refused if it plays on after the goal', async () => {
    const actor = await player(kata);
    const response = await answerPosition(actor, { kata, level: '1' }, post({ moves: shortest }));
    const [further] = offeredIn((steeredSchema.parse(await response.json()) as { position: Position }).position);
    await expectRefusal(claim(actor, kata, 1, [...shortest, further!]), 422, 'its last move');
    expect(await winsOf(actor)).toEqual([]);
  });
});

describe('a win', () => {
  it('a win is refused if it breaks a rule other than the level’s goal', async () => {
    const { goal } = level;
    onTestFinished(() => void (level.goal = goal));
    level.goal = 'another-check';
    await expectRefusal(claim(await player(), kata, 1, moves), 422, 'must reach the goal');
  });

  it('a win gets its number of moves from the server, not from the browser', async () => {
    const response = await answerWin(await player(), first, post({ moves, moveCount: 1, best: 1, source: '' }));
    const told = { moves: moves.length, best: moves.length, lesson: { bug: level.bug } };
    expect(winSchema.parse(await response.json())).toMatchObject(told);
  });

  it('a win replaces only a longer one, and keeps the first one’s time', async () => {
    const actor = await player();
    const [, longer] = await waysToWin(set, level);
    const day = (number: number) => new Date(Date.UTC(2027, 0, number));
    const overPar = [];
    for (const [index, way] of [longer!, moves, longer!, moves].entries()) {
      const response = await withClock(day(index + 1), () => claim(actor, kata, 1, way));
      overPar.push(winSchema.parse(await response.json()).best - moves.length);
    }
    expect(overPar).toEqual([1, 0, 0, 0]);
    expect(await winsOf(actor)).toMatchObject([{ level: level.id, moves, firstWonAt: day(1), wonAt: day(2) }]);
  });

  it('a win is kept once if many arrive together', async () => {
    const actor = await player();
    const ways = await waysToWin(set, level);
    const answers = await Promise.all([1, 0, 1, 1, 0, 1].map((way) => claim(actor, kata, 1, ways[way]!)));
    expect(answers.filter(({ ok }) => ok)).toHaveLength(6);
    expect(await winsOf(actor)).toMatchObject([{ moves, moveCount: moves.length }]);
  });

  it('a server failure while saving a win gives a 503', async () => {
    onTestFinished(() => void vi.restoreAllMocks());
    vi.spyOn(console, 'error').mockReturnValue();
    vi.spyOn(limits.wins, 'take').mockRejectedValue(new Error('no database'));
    await expectRefusal(claim(await player(), kata, 1, moves), 503, 'on our side');
  });
});

it.each([
  ['wins', answerWin],
  ['positions', answerPosition],
] as const)(
  'requests for %s must come from this site, be well formed and stay within the limit',
  async (limit, answer) => {
    const actor = await player();
    await expectRefusal(answer(actor, first, post({ moves }, 'cross-site')), 403, 'from this site');
    const tooMany = Array.from({ length: movesMax + 1 }, () => moves[0]);
    for (const body of ['{', null, { moves: [1] }, { moves: ['x'.repeat(61)] }, { moves: tooMany }])
      await expectRefusal(answer(actor, first, post(body)), 400, `at most ${movesMax} moves`);
    while ((await limits[limit].take(actor.id)).kind === 'taken');
    await expectRefusal(answer(actor, first, post({ moves })), 429, 'Try again in');
    expect(await winsOf(actor)).toEqual([]);
  },
);
