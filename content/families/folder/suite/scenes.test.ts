// @slow
/** Scenes: as an author writes them, as workloads, in steps and in Run. */
import { expect, test } from 'vitest';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { faultNames } from '#contract/folder/stages.ts';
import type { History, Scene, Suite } from '../kit.d.ts';
import { answered } from './kit/checks.ts';
import { described, echoing, explored, historiesIn, lenient, refusal, toy } from './testing/toy.ts';

const get = { operation: 'get' };
const withScene = (scene: object = {}, changes: object = {}) =>
  described({ faults: faultNames, scenes: { one: { title: 'One', ...scene } }, ...changes });
const writing = (one: (scene: Scene) => void, more: Suite = {}): Suite => ({ ...lenient, scenes: { one }, ...more });
const historyOf = (one: (scene: Scene) => void, description = withScene()): History =>
  historiesIn(description, echoing, writing(one), (kata) => kata.scene('one'))[0]!;
const waits = ({ replies }: History) => replies.map(({ at, request }) => at - request.at);

test('a scene has its own size and delay, and any number of open requests', () => {
  const history = historyOf(
    ({ nodes, ask }) => nodes.forEach((node) => ask(node, get)),
    withScene({ nodes: 32, delayMs: 40 }),
  );
  expect(history).toMatchObject({ scene: 'one', nodes: range(32), faults: [], cuts: [], faultsEndedAt: 0 });
  expect(waits(history)).toEqual(range(32).map(() => 80));
});

test('a scene may choose its nodes’ ids', () => {
  const history = historyOf(
    ({ ask, wait, cut, crash }) => {
      cut([10], [9]);
      crash(2);
      ask(9, get);
      wait(500);
    },
    withScene({ nodes: 3, ids: [10, 2, 9] }),
  );
  expect(history).toMatchObject({ nodes: [10, 2, 9], survivors: [10, 9], replies: [{ node: 9 }] });
  expect(history.cuts.map(({ from, to }) => `${from}→${to}`).toSorted()).toEqual(['10→9', '9→10']);
  expect(history.costs().map(({ node }) => node)).toEqual([10, 2, 9]);
  expect(waits(history)[0]).toBeGreaterThan(500);
});

test.each([
  [{ ids: [1, 2, 3] }, 'must give their number'],
  [{ nodes: 2, ids: [1, 2, 3] }, 'must give their number'],
  [{ nodes: 2, ids: [1, 1] }, 'must be distinct'],
  [{ nodes: 2, ids: [1, 100] }, '99'],
])('a scene with %j is refused', (scene, words) => {
  expect(() => withScene(scene)).toThrow(words);
});

test('a rule sees who was cut off, and when the faults ended', () => {
  const history = historyOf(({ ask, wait, cut, heal }) => {
    wait(50);
    cut([0], [1, 2]);
    ask(0, get);
    ask(1, get);
    wait(950);
    heal();
    wait(200);
  });
  const links = history.cuts.map(({ from, to, since, until }) => `${from}→${to} ${since}–${until}`);
  expect(links.toSorted()).toEqual(['0→1', '0→2', '1→0', '2→0'].map((link) => `${link} 50–1000`));
  // A message that the cut lost could have arrived until then.
  expect(history.faultsEndedAt).toBe(1_010);
  expect(waits(history)).toEqual([20, 1_020]);
});

test('a slow link delays messages both ways, until the scene heals it', () => {
  const history = historyOf(({ ask, wait, slow, heal }) => {
    slow(30, [0]);
    ask(0, get);
    wait(500);
    heal();
    ask(0, get);
  });
  expect([waits(history), history.faults]).toEqual([[60, 20], ['reordering']]);
});

test('a node that is paused or down misses its requests, and a crash lasts until its restart', () => {
  const history = historyOf(({ ask, wait, pause, heal, crash, restart }) => {
    pause(0);
    crash(1);
    crash(2);
    wait(100);
    for (const node of [0, 1]) ask(node, get);
    wait(100);
    heal();
    restart(1);
    for (const node of [0, 1]) ask(node, get);
  });
  expect(history.requests.map(({ node, reply }) => [node, reply?.value])).toEqual([
    [0, 0],
    [1, 0],
  ]);
  expect([history.survivors, history.faults.toSorted()]).toEqual([
    [0, 1],
    ['crashes', 'pauses', 'restarts'],
  ]);
});

test.each<[string, (scene: Scene) => void, string[]]>([
  ['needs the fault "loss"', ({ cut }) => cut([0]), []],
  ['needs the fault "reordering"', ({ slow }) => slow(50, [0]), ['loss']],
  ['needs the fault "pauses"', ({ pause }) => pause(0), ['crashes']],
  ['needs the fault "crashes"', ({ crash }) => crash(0), ['restarts']],
  ['needs the fault "restarts"', ({ crash, restart }) => [crash(0), restart(0)], ['crashes']],
  ['leaves more nodes down than `survivors` allows', ({ crash }) => [crash(0), crash(1)], ['crashes']],
  ['already down or paused', ({ crash }) => [crash(0), crash(0)], ['crashes']],
  ['which has not crashed', ({ restart }) => restart(0), ['restarts']],
  ['with no node on one side', ({ nodes, cut }) => cut(nodes), ['loss']],
])('a scene that breaks a promise to learners is refused: %s', (words, one, faults) => {
  expect(() => historyOf(one, withScene({}, { faults }))).toThrow(refusal(words));
});

test.each([
  ['a generator', function* () {}],
  ['async', async () => undefined],
])('a scene that is %s is refused, because its body would not run', (_, one) => {
  expect(() => historyOf(one)).toThrow('must be a plain function');
});

test('kata.json and the suite must list the same scenes', () => {
  expect(() => toy(withScene(), echoing).played(0)).toThrow(refusal('Write it as a function in `scenes`'));
  const unlisted = writing(() => undefined);
  expect(() => toy(described(), echoing, unlisted).played(0)).toThrow(refusal('Add it to kata.json'));
});

const onlyInScene = { always: { fine: ({ scene }: History) => scene && 'It is the scene.' }, eventually: {} };

test('a scene that breaks a rule costs the stage of its faults, and is shown whole', () => {
  const suite = writing(({ ask, wait, cut }) => [ask(0, get), wait(100), cut([0]), wait(100)], onlyInScene);
  const kata = toy(withScene({}, { faults: ['reordering', 'loss', 'crashes'] }), echoing, suite);
  const { stages, violations } = explored(kata);
  expect(stages!.map(({ id, earns, outcome }) => [id, earns ?? outcome === 'held'])).toEqual([
    ['calm', true],
    ['reordering', true],
    ['loss', false],
    ['crashes', false],
  ]);
  expect(violations[0]!.counterexample).toMatchObject({
    schedule: [{ kind: 'scene', id: 'one' }],
    trace: { scene: 'One', nodes: 3 },
  });
});

test('a long scene’s picture keeps a crash from long before the violation', () => {
  const long = ({ ask, wait, crash, restart }: Scene) => {
    wait(100);
    ask(0, get);
    wait(100);
    crash(1);
    wait(100);
    restart(1);
    for (let n = 0; n < 300; n++) {
      wait(50);
      ask(0, get);
    }
  };
  const description = withScene({ nodes: 5 }, { faults: ['restarts'] });
  const { trace } = explored(toy(description, echoing, writing(long, onlyInScene))).violations[0]!.counterexample;
  expect(trace.omitted).toBeDefined();
  expect(trace.events.filter(({ kind }) => kind === 'crash')).toMatchObject([{ node: 1, at: 200 }]);
});

test('a workload meets the judge’s sizes and faults instead of its own', () => {
  const together = ({ nodes, ask, cut }: Scene) => {
    cut(nodes.slice(0, 1));
    for (const node of nodes) ask(node, { operation: 'put', value: -1 - node });
  };
  const description = withScene({ workload: true }, { faults: ['loss', 'crashes'] });
  const all = historiesIn(description, echoing, writing(together), (kata) => range(200).map(kata.played));
  const drawn = all.filter(({ scene, requests }) => !scene && requests[0]?.['value'] < 0);
  expect(new Set(drawn.map(({ nodes }) => nodes.length))).toEqual(new Set([1, 2, 3, 4, 5]));
  expect(new Set(drawn.map(({ faults }) => faults.toSorted().join()))).toEqual(
    new Set(['', 'loss', 'crashes', 'crashes,loss']),
  );
  for (const { requests } of drawn) for (const request of requests) expect(request['value']).toBe(-1 - request.node);
});

test('a workload shrinks as usual', () => {
  const burst = ({ nodes, ask }: Scene) => range(12).forEach((n) => ask(nodes[0]!, { operation: 'put', value: -n }));
  const fine = ({ scene, requests }: History) => !scene && requests.some(({ value }) => value === -7) && 'Seven.';
  const suite = writing(burst, { always: { fine }, eventually: {} });
  const { schedule } = explored(toy(withScene({ workload: true }), echoing, suite)).violations[0]!.counterexample;
  expect(schedule.filter(({ kind }) => kind !== 'cluster')).toMatchObject([{ kind: 'request', given: '[-7]' }]);
});

test('a step’s check plays its scene', () => {
  const checks = [{ step: 1, stage: 'calm', scene: 'one', rules: ['fine'] }];
  const suite = writing(({ ask }) => ask(0, get), onlyInScene);
  const { steps } = toy(withScene({}, { faults: [] }), echoing, suite, checks).verdict(10);
  expect(steps!.within).toMatchObject({ held: 0, shortfall: { violation: { message: 'It is the scene.' } } });
});

test('Run plays the scenes, and names one that breaks a rule', () => {
  const ran = (rules: Suite) => {
    const suite = writing(({ ask }) => ask(0, get), rules);
    return toy(withScene(), echoing, suite).run();
  };
  expect(ran({})).toMatchObject({ summary: { outcome: 'fine', headline: 'Every rule held, also in the scene' } });
  expect(JSON.stringify(ran(onlyInScene))).toContain('In the scene “One”: It is the scene.');
});

test('a kata without operations meets every fault', () => {
  const description = described({ operations: {}, faults: faultNames });
  const source = `export class Node {
    constructor(env) { const beat = () => { env.peers.forEach((to) => env.send(to, 0)); env.setTimer(50, beat); }; beat(); }
    receive() {}
  }`;
  const { played } = toy(description, source, { eventually: { fine: answered } });
  expect(new Set(range(150).flatMap((index) => [...played(index).execution.faults.kinds]))).toEqual(
    new Set(faultNames),
  );
});
