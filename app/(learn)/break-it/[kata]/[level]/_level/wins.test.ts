import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Win } from '#contract/game/level.ts';
import { keptMoves } from './kept-moves.ts';
import type { LevelAnswer } from './level-routes.ts';
import { openWins } from './wins.ts';

const items = new Map<string, string>();
beforeEach(() => {
  items.clear();
  vi.stubGlobal('localStorage', {
    getItem: items.get.bind(items),
    setItem: items.set.bind(items),
    removeItem: items.delete.bind(items),
  });
});
afterEach(() => vi.unstubAllGlobals());

const kept = (account = 'ada', number = 1) => keptMoves('unsent-win', account, { kata: 'raft-election', number });
const confirmed: LevelAnswer<Win> = {
  kind: 'answered',
  value: { moves: 1, best: 1, lesson: { bug: '', text: '', faulty: [], fix: [] } },
};

function open(answer: LevelAnswer<Win>) {
  const post = vi.fn(async (_moves: readonly string[]) => answer);
  return { post, ...openWins(kept(), post, () => {}) };
}

test('the shortest unsent win waits for its own account and level, and is sent once', async () => {
  const offline = open({ kind: 'failed', message: '' });
  for (const moves of ['abc', 'd', 'ef']) await offline.add([...moves]);
  expect([kept('bob').read(), kept('ada', 2).read()]).toEqual([[], []]);
  const { send, post } = open(confirmed);
  await Promise.all([send(), send()]);
  expect(post.mock.calls).toEqual([[['d']]]);
});

test('a shorter win that comes while another is on its way is sent too', async () => {
  const { add, send, post } = open(confirmed);
  post.mockImplementationOnce(async () => {
    void add(['c']);
    return confirmed;
  });
  await add(['a', 'b']);
  await send();
  expect(post.mock.calls).toEqual([[['a', 'b']], [['c']]]);
});

test('a new win is still sent if the server rejects a shorter stored one', async () => {
  kept().write(['outdated']);
  const { add, post } = open(confirmed);
  post.mockResolvedValueOnce({ kind: 'rejected', message: '' });
  await add(['a', 'b']);
  expect(post.mock.calls).toEqual([[['outdated']], [['a', 'b']]]);
  expect(items.size).toBe(0);
});

test('a browser without storage still sends its win', async () => {
  vi.stubGlobal('localStorage', undefined);
  const { add, post } = open(confirmed);
  await add(['a']);
  expect(post.mock.calls).toEqual([[['a']]]);
});

test.each(['{', '[1]', 'null'])('the stored text %s counts as no moves', (text) => {
  kept().write(['a']);
  for (const key of items.keys()) items.set(key, text);
  expect(kept().read()).toEqual([]);
});
