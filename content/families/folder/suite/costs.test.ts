// @slow
/** What rules and budgets see of a scene's costs, and what a goal earns. */
import { expect, test } from 'vitest';
import { earnsShare } from '#contract/verdict/stages.ts';
import type { Conversation, History, Scene, Suite } from '../kit.d.ts';
import { described, explored, historiesIn, lenient, refusal, toy } from './testing/toy.ts';

/** A put sends 4 bytes to each peer, and saves as many bytes as its value says. */
const spending = (more = '') => `export class Node {
  constructor(env) { this.env = env; }
  get(request) { this.env.reply(request, 0); }
  put(request, value) {
    const { env } = this;
    for (const to of env.peers) env.send(to, 'é');
    env.disk.save('x'.repeat(Math.max(0, value - 2)));
    env.reply(request, null);
    ${more}
  }
  receive() {}
}`;

function load({ ask, wait }: Scene): void {
  ask(0, { operation: 'put', value: 50 });
  wait(1_000);
  ask(0, { operation: 'put', value: 10 });
  wait(1_000);
  ask(1, { operation: 'put', value: 30 });
}

const suite: Suite = { ...lenient, scenes: { load } };
const rule = (more: object) => ({ title: 'A rule', explanation: 'It should hold.', ...more });
const withRules = (rules: object) =>
  described({
    faults: ['loss', 'restarts'],
    scenes: { load: { title: 'Load' } },
    rules: { fine: rule({}), ...rules },
  });
const budget = (fields: object) => ({ budget: { scene: 'load', ...fields } });

test('a rule sees each node’s costs over time, but only in a scene', () => {
  const [drawn, scene] = historiesIn(withRules({}), spending(), suite, (kata) => [kata.played(0), kata.scene('load')]);
  expect(scene!.costs()).toEqual([
    { node: 0, messages: 4, bytesSent: 16, bytesStored: 50 },
    { node: 1, messages: 2, bytesSent: 8, bytesStored: 30 },
    { node: 2, messages: 0, bytesSent: 0, bytesStored: 0 },
  ]);
  expect(scene!.costs(1_100, 2_000)[0]).toEqual({ node: 0, messages: 0, bytesSent: 0, bytesStored: 10 });
  expect(() => drawn!.costs()).toThrow('Only a scene has costs');
});

test.each([
  [{ cost: 'messages' }, 6, 'The nodes sent 6 messages, but the budget is 5.9.'],
  [{ cost: 'messages', per: 'node' }, 4, 'Node 0 sent 4 messages, but the budget is 3.9.'],
  [{ cost: 'bytesSent', per: 'request' }, 8, 'The nodes sent 8 bytes per request, but the budget is 7.9.'],
  [{ cost: 'bytesSent', fromMs: 1_000 }, 16, 'The nodes sent 16 bytes from 1000 ms on, but the budget is 15.9.'],
  [
    { cost: 'messages', per: 'request', toMs: 1_000 },
    2,
    'The nodes sent 2 messages per request from 0 ms to 1000 ms, but the budget is 1.9.',
  ],
  [{ cost: 'bytesStored' }, 50, 'The nodes stored 50 bytes, but the budget is 49.9.'],
  [{ cost: 'bytesStored', fromMs: 1_100 }, 40, 'The nodes stored 40 bytes from 1100 ms on, but the budget is 39.9.'],
])('the budget %j holds at %i, and breaks just below', (fields, used, message) => {
  const within = (max: number) => explored(toy(withRules({ a: rule(budget({ ...fields, max })) }), spending(), suite));
  expect(within(used)).toMatchObject({ violations: [], budgets: [{ rule: 'a', used, max: used }] });
  const [violation] = within(used - 0.1).violations;
  expect(violation).toMatchObject({ invariant: 'a', message, budget: { scene: 'Load', used } });
  expect(Math.max(...violation!.budget!.overTime.map((point) => point.used))).toBe(used);
});

const goals = withRules({
  few: rule({ goal: 'Few messages', ...budget({ cost: 'messages', max: 6 }) }),
  small: rule({ goal: 'Small disks', ...budget({ cost: 'bytesStored', max: 50 }) }),
});
const earned = (source: string, authors = suite) =>
  explored(toy(goals, source, authors))
    .stages!.filter(earnsShare)
    .map(({ id }) => id);

test.each([
  ['a thrifty program earns every goal', '', ['goal-few', 'goal-small']],
  ['a chatty one loses only that goal', 'env.send(env.id, 0);', ['goal-small']],
  ['a hoarding one loses only that goal', `env.disk.save('x'.repeat(99));`, ['goal-few']],
])('%s', (_, more, kept) => {
  expect(earned(spending(more))).toEqual(['calm', 'loss', 'restarts', ...kept]);
});

test('a deep failure costs the last fault’s stage and every goal', () => {
  const fine = ({ crashes }: History) => crashes.length > 0 && 'A node crashed.';
  expect(earned(spending(), { ...suite, eventually: { fine } })).toEqual(['calm', 'loss']);
});

test('a flood in a scene breaks its budget, and costs no other stage', () => {
  const flood = `if (value === 50) { const again = () => { for (let n = 0; n < 500; n++) env.send(env.id, 0); env.setTimer(10, again); }; again(); }`;
  const quiet = { ...suite, request: () => ({ operation: 'get' }) };
  const { violations, stages } = explored(toy(goals, spending(flood), quiet));
  expect(violations).toMatchObject([{ invariant: 'few', message: expect.stringContaining('left out most requests') }]);
  expect(stages!.filter((stage) => !earnsShare(stage))).toMatchObject([{ id: 'goal-few' }]);
});

test('a flood at a scene’s start does not excuse a program from the rest of it', () => {
  const flood = `if (value === 50) for (let n = 0; n < 31_000; n++) env.send(env.id, 0);`;
  const fine = ({ requests, outputs }: History) =>
    requests.at(-1)?.['value'] === 30 && outputs.length === 0 && 'Nothing was told.';
  const authors = { ...suite, request: () => ({ operation: 'get' }), eventually: { fine } };
  expect(earned(spending(flood), authors)).toEqual([]);
  expect(earned(spending(`${flood} env.tell(0);`), authors)).toEqual(['calm', 'loss', 'restarts', 'goal-small']);
});

test('a program whose costs come early is no flood if it stays within its budget per request', () => {
  const steady = ({ ask, wait }: Scene) => {
    for (let n = 0; n < 100; n++) {
      ask(0, { operation: 'put', value: n === 0 ? 50 : 5 });
      wait(10);
    }
  };
  const description = withRules({ a: rule(budget({ cost: 'messages', per: 'request', max: 400 })) });
  const source = spending('if (value === 50) for (let n = 0; n < 31_000; n++) env.send(env.id, 0);');
  const { budgets } = toy(description, source, { ...lenient, scenes: { load: steady } }).scene('load');
  expect(budgets).toMatchObject([{ used: 312 }]);
});

const withSilence = withRules({ silent: rule({ goal: 'Silence' }) });
const silent = ({ outputs }: History) => outputs.length > 0 && 'A node told something.';

test('a broken goal does not excuse too many outputs', () => {
  const source = spending('for (let n = 0; n < 1_001; n++) env.tell(n);');
  expect(() => toy(withSilence, source, { ...suite, always: { silent } }).played(0)).toThrow('more than 1,000 replies');
});

test('a broken goal does not excuse a rule that throws', () => {
  const fine = (): never => {
    throw new Error('It is malformed');
  };
  const kata = toy(withSilence, spending('env.tell(0);'), { ...suite, always: { silent }, eventually: { fine } });
  expect(() => kata.scene('load')).toThrow('It is malformed');
});

test.each([
  ['messages', ({ messages }: History) => messages > 0 && 'Too many.'],
  ['costs', ({ scene, costs }: History) => scene && costs().length > 0 && 'Too many.'],
])('a rule that reads `%s` never says that time ran out', (_, fine) => {
  const { violations } = explored(toy(withRules({}), spending(), { ...suite, eventually: { fine } }));
  expect(violations[0]!.message).toBe('Too many.');
});

test('a rule may say that it is not about time', () => {
  const description = withRules({ fine: rule({ aboutTime: false }) });
  const { violations } = explored(toy(description, spending(), { ...suite, eventually: { fine: () => 'Unfair.' } }));
  expect(violations[0]!.message).toBe('Unfair.');
});

test('a budget per request counts each request of a client that reacts', () => {
  function* twice(): Conversation {
    for (const value of [5, 6]) yield { operation: 'put', value };
  }
  const description = withRules({ a: rule(budget({ cost: 'messages', per: 'request', max: 9 })) });
  const authors = {
    ...lenient,
    finalRequest: { operation: 'get' },
    scenes: { load: ({ ask }: Scene) => ask(0, twice) },
  };
  expect(toy(description, spending(), authors).scene('load').budgets).toMatchObject([{ used: 2 }]);
});

test('a sentence on a scene’s costs links to no event unless it cites one', () => {
  const fine = ({ scene, costs }: History) => scene && costs().length > 0 && 'Too many.';
  const { violations } = explored(toy(withRules({}), spending(), { ...suite, always: { fine }, eventually: {} }));
  expect(violations[0]!.counterexample.cited).toEqual([]);
});

test('Run lists every budget', () => {
  expect(toy(goals, spending('env.send(env.id, 0);'), suite).run()).toMatchObject({
    summary: { outcome: 'short' },
    budgets: [
      { title: 'Few messages', used: 9, max: 6 },
      { title: 'Small disks', used: 50, max: 50 },
    ],
  });
});

test.each([
  [{ per: 'request', fromMs: 2_100 }, 'has none in the time that counts'],
  [{ fromMs: 9_000 }, 'when the scene `load` is over'],
])('a budget with %j could never break, and is refused', (fields, words) => {
  const description = withRules({ a: rule(budget({ cost: 'messages', max: 1, ...fields })) });
  expect(() => toy(description, spending(), suite).scene('load')).toThrow(refusal(words));
});
