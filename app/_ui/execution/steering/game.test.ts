import { expect, test } from 'vitest';
import { press } from '#ui/keyboard/testing/press.ts';
import { type Engine, openGame, type Shown } from './game.ts';
import { levelNamed } from './testing/levels.ts';
import { gameKeyOf } from './use-game-keys.ts';

function open(name: string, moves: readonly string[] = []) {
  const { play, goal } = levelNamed(name);
  const engine: Engine = { play, close() {} };
  const shown: Shown[] = [];
  const game = openGame({ engine, goal, moves }, (next) => shown.push(next));
  /** All at once, before the engine has answered any. */
  const type = async (keys: string) => {
    await Promise.all(keys.split(' ').map((key) => game.act(key === 'U' ? { kind: 'undo' } : { kind: 'key', key })));
    return shown.at(-1)!.state!;
  };
  return { ...game, engine, shown, type };
}

test('keys typed before the engine answers are played in order', async () => {
  const { moves } = await open('Raft 6').type('0 A Enter X U Enter Shift+1 Shift+1');
  expect(moves).toEqual(levelNamed('Raft 6').shortest.slice(0, 5));
});

test('a message stays chosen while it is in flight, and then the newest one is chosen', async () => {
  const { type } = open('Raft 6');
  expect((await type('0 A 2')).chosen?.letter).toBe('A');
  expect((await type('X')).chosen?.letter).toBe('D');
  expect((await type('U')).said).toBe('Back at move 2. A is chosen: Vote request, node 0 → 1, term 1.');
  expect((await type('ArrowUp')).chosen?.letter).toBe('D');
  expect((await type('ArrowDown')).chosen?.letter).toBe('A');
});

test('Undo takes back Start over, and otherwise stops at the start', async () => {
  const { act, type } = open('Raft 6', ['fire 0', 'fire 1']);
  await act({ kind: 'start-over' });
  expect((await type('U')).moves).toEqual(['fire 0', 'fire 1']);
  expect((await type('U U U')).moves).toEqual([]);
});

test('a request stays chosen from one call to its next', async () => {
  expect((await open('Payments 1').type('N A Enter Enter')).moves).toEqual(['retry', 'effect A', 'effect A']);
});

test.each(['A', 'B'])('K kills %s while its call is chosen', async (request) => {
  expect((await open('Payments 1').type(`N ${request} K`)).moves).toEqual(['retry', `kill ${request}`]);
});

test('Enter does nothing to a message whose receiver is down', async () => {
  expect((await open('Raft 6').type('0 A Shift+1 Enter')).moves).toEqual(['fire 0', 'crash 1']);
});

test('a double click plays a move only once', async () => {
  const { act, shown } = open('Raft 6');
  await Promise.all([1, 2].map(() => act({ kind: 'move', move: 'crash 0' })));
  expect(shown.at(-1)).toMatchObject({ state: { moves: ['crash 0'] }, trouble: null });
});

test('only the goal ends a level, and an undo reopens it', async () => {
  const { shortest } = levelNamed('Raft 6');
  const { type } = open('Raft 6', shortest.slice(0, -1));
  expect(await type('Enter Enter 0')).toMatchObject({ moves: shortest, won: { harm: 'Two leaders' } });
  const { won, position } = await type('U');
  expect([won, position.breaches.length]).toEqual([undefined, 1]);
});

test('a failed move keeps the position, and cancels the keys typed after it', async () => {
  const { type, engine, shown } = open('Raft 6');
  await type('0');
  const { play } = engine;
  engine.play = async () => {
    engine.play = play;
    return { kind: 'unplayable', message: 'No answer.' };
  };
  await type('1 Enter');
  expect(shown.at(-1)).toMatchObject({ state: { moves: ['fire 0'] }, trouble: 'No answer.' });
  await type('1');
  expect(shown.at(-1)).toMatchObject({ state: { moves: ['fire 0', 'fire 1'] }, trouble: null });
});

test('a resumed game keeps its moves up to the first impossible one', async () => {
  expect((await open('Raft 6', ['fire 0', 'fire 9', 'fire 1']).type('2')).moves).toEqual(['fire 0', 'fire 2']);
});

test('a closed game shows nothing more', async () => {
  const { act, close, shown } = open('Raft 6');
  close();
  await act({ kind: 'key', key: '0' });
  expect(shown).toEqual([]);
});

test.each([
  ['US Shift 1', 'Shift+1', press('!', 'Digit1', 'Shift')],
  ['French 1', '1', press('&', 'Digit1')],
  ['German Shift 0', 'Shift+0', press('=', 'Digit0', 'Shift')],
  ['the keypad’s 2', '2', press('2', 'Numpad2')],
  ['US + without Shift', '+', press('=', 'Equal')],
  ['Swiss +', '+', press('+', 'Digit1', 'Shift')],
  ['Czech +', '+', press('+', 'Digit1')],
  ['Hungarian +', '+', press('+', 'Digit3', 'Shift')],
  ['Russian X', 'X', press('ч', 'KeyX')],
  ['a capital B', 'B', press('B', 'KeyB', 'Shift')],
  ['Shift K', 'Shift+K', press('K', 'KeyK', 'Shift')],
  ['K with Caps Lock', 'K', press('K', 'KeyK')],
  ['Ctrl R', undefined, press('r', 'KeyR', 'Ctrl')],
  ['Ctrl 1', undefined, press('1', 'Digit1', 'Ctrl')],
])('a game reads %s as the key %s', (_, key, pressed) => {
  expect(gameKeyOf(pressed)).toBe(key);
});
