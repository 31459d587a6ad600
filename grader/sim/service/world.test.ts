import { expect, test } from 'vitest';
import type { Fate } from './network.ts';
import { play, type Program } from './testing/counter.ts';

const adds: Program = ({ add, note }) => add(1).then(note, (error: { code: string }) => note(error.code));
const watches: Program = ({ watch }) => watch();

test('a client awaits its call, and a watcher hears of the change and of its expiry', async () => {
  const { heard } = await play([watches, adds]);
  expect(heard).toEqual(['0 at 20: told 1', '1 at 20: 1', '0 at 1020: told 0']);
});

test('an expiry comes before a call that arrives at the same time', async () => {
  const again: Program = async ({ add, sleep, note }) => {
    await add(1);
    await sleep(980);
    note(await add(1));
  };
  expect((await play([again])).heard).toEqual(['0 at 1020: 1']);
});

test.each<[Fate['kind'], string, number[], number]>([
  ['slow-call', '0 at 310: 1', [1, 0], 300],
  ['slow-answer', '0 at 310: 1', [1, 0], 310],
  ['lost-call', '0 at 300: LOST', [], 300],
  ['lost-answer', '0 at 310: LOST', [1, 0], 310],
])('a %s delays or fails the call, and the outage’s end is recorded', async (kind, outcome, counts, until) => {
  expect(await play([adds], { fates: [{ kind, ms: 300 }] })).toMatchObject({
    heard: [outcome],
    counts,
    outages: [{ until }],
  });
});

test('a call that hangs fails within the library’s timeout', async () => {
  expect((await play([adds], { fates: [{ kind: 'lost-answer', ms: 9_000 }] })).heard).toEqual(['0 at 500: LOST']);
});

test('a slow call that a network cut has already failed never takes effect', async () => {
  const { heard, counts } = await play([adds], {
    fates: [{ kind: 'slow-call', ms: 400 }],
    prepare: (world) => world.at(50, () => world.cut(0, 'both', 100, 0)),
  });
  expect([heard, counts]).toEqual([['0 at 61: LOST'], []]);
});

test('a slow notification holds up later ones on the same connection', async () => {
  const fates = [undefined, undefined, undefined, { kind: 'slow-answer', ms: 200 } as const];
  const { heard } = await play([watches, adds, adds], { fates });
  expect(heard.filter((line) => line.startsWith('0')).slice(0, 2)).toEqual(['0 at 210: told 1', '0 at 210: told 2']);
});

test.each([
  ['calls', []],
  ['answers', [1, 0]],
] as const)('a client that is cut off from its %s learns of it when the cut heals', async (direction, counts) => {
  expect(await play([adds], { prepare: (world) => world.cut(0, direction, 200, 400) })).toMatchObject({
    heard: ['0 at 200: LOST'],
    counts,
  });
});

test('a paused client gets its answers and timers afterwards, in order, and its library runs first', async () => {
  const order: string[] = [];
  const { heard } = await play([(library) => [adds(library), library.sleep(30).then(() => library.note('woke'))]], {
    prepare(world) {
      world.processes[0]!.waking.push(() => order.push(`library, with ${world.processes[0]!.inbox.length} waiting`));
      world.at(5, () => world.pause(0, 95, () => order.push('resumed')));
    },
  });
  expect(heard).toEqual(['0 at 100: 1', '0 at 100: woke']);
  expect(order).toEqual(['resumed', 'library, with 2 waiting']);
});

test('a crashed client’s call still takes effect, but it hears nothing and leaves no watch', async () => {
  const { heard, counts, events } = await play([(library) => [adds(library), watches(library)]], {
    prepare: (world) => world.at(5, () => world.crash(0)),
  });
  expect([heard, Math.max(...counts)]).toEqual([[], 1]);
  expect(events.find(({ kind }) => kind === 'expired')).toMatchObject({ state: { watchers: [] } });
});

test('a call that the judge applies directly takes effect at once, and watchers hear of it', async () => {
  const answers: number[] = [];
  const { heard } = await play([watches], {
    prepare: (world) => world.at(50, () => answers.push(world.apply(3, 0), world.state.count)),
  });
  expect([answers, heard]).toEqual([
    [3, 3],
    ['0 at 60: told 3', '0 at 1060: told 0'],
  ]);
});

test('a timer that leads to nothing is not recorded', async () => {
  const { events } = await play([({ sleep }) => sleep(5).then(() => sleep(5))]);
  expect(events.map(({ kind, at }) => [kind, at])).toEqual([
    ['turn', 0],
    ['end', 10],
  ]);
});

test.each<[string, Program, string]>([
  ['a throw', () => JSON.parse('{') as unknown, 'SyntaxError'],
  ['a rejection that nobody handles', ({ add }) => add(1), 'Error: LOST: no answer'],
])('%s ends the execution', async (_, program, error) => {
  const { events } = await play([program], { fates: [{ kind: 'lost-call', ms: 0 }] });
  expect(events.at(-1)).toMatchObject({
    actions: expect.arrayContaining([
      expect.objectContaining({ kind: 'escaped', error: expect.stringContaining(error) }),
    ]),
  });
});

test('a misused call is a crash, even if the program would catch it', async () => {
  await expect(play([({ add }) => add('one').then(String, String)])).rejects.toThrow('add takes a number.');
});
