import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, test } from 'vitest';
import { mutantsOf } from '#content/testing/mutants.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { routedJudge } from '../testing/routed-judge.ts';
import { toyKata, toySolution } from '../testing/toy.ts';

const toy = (source = toySolution()) => ({ kata: 'toy', language: 'typescript', source, seed: 1 }) as const;

const judge = routedJudge({ katas: [toyKata] });
afterAll(() => judge.close());

describe('a warm isolate', () => {
  // A crash retires the previous test's isolate.
  beforeEach(async () => void (await judge.grade(toy(toySolution('null.x;')))));
  const placesOf = async (sources: string[]) => {
    const places = [];
    for (const source of sources) {
      const { verdict, nth } = await judge.grade(toy(source));
      places.push(`${verdict.kind} ${nth ?? 'fresh'}`);
    }
    return places;
  };
  const right = toySolution();

  test('a warm isolate retires after 20 submissions', async () => {
    const places = await placesOf(new Array<string>(22).fill(right));
    expect(places.slice(18)).toEqual(['passed 19', 'passed 20', 'passed 1', 'passed 2']);
  });

  test('a warm isolate stays after a pass or a failure, and retires after any other ending', async () => {
    const wrong = right.replace('+= n', '-= n');
    const unfit = right.replace("'toy'", '7');
    const places = ['passed 1', 'failed 2', 'passed 3', 'crashed fresh', 'passed 1', 'rejected fresh', 'passed 1'];
    expect(await placesOf([right, wrong, right, toySolution('null.x;'), right, unfit, right])).toEqual(places);
  });

  test('a submission that can catch errors gets a fresh isolate, and the warm one stays', async () => {
    const catching = toySolution('try { null.x; } catch {}');
    expect(await placesOf([right, catching, right])).toEqual(['passed 1', 'passed fresh', 'passed 2']);
  });
});

describe('ordinary code', () => {
  test.each([
    ['shared', 'const MIN = 150, MAX = 2 * MIN, NEVER = Number.MAX_SAFE_INTEGER;'],
    ['shared', "const roles = Object.freeze({ leader: 'Leader' }), handlers = { vote() {} };"],
    ['shared', "function unreachable(): never { throw new Error('unreachable'); }"],
    ['shared', 'class Timer { static readonly ms = 50; #id = 0; #tick() {} *[Symbol.iterator]() {} }'],
    ['per-node', "enum Role { Leader = 'Leader' }"],
    ['per-node', 'const seen = []; function see(one) { seen.push(one); }'],
    ['per-node', 'class Timer { constructor() { this.tick = this.tick.bind(this); } tick() {} }'],
    ['per-node', 'const copy = JSON.parse(JSON.stringify(structuredClone({ a: [1] })));'],
    ['per-node', "const one = 'x', two = one + one;"],
    ['per-node', "const one = 'x', two = `${one}${one}`;"],
    ['per-node', 'const big = 7n ** 300n;'],
    ['ineligible', 'class Refusal extends Error {}'],
    ['ineligible', "function later(): never { throw new Error('later is not written yet'); }"],
    ['void', "if (typeof TypeError !== 'function') null.x;"],
  ])('ordinary code passes on the %s route: %s', async (route, more) => {
    expect(await judge.grade(toy(toySolution(more)))).toMatchObject({ route, verdict: { kind: 'passed' } });
  });

  test('a very large module passes, and is loaded anew for each node', async () => {
    const source = toySolution(`const many = [${'class {},'.repeat(300)}];`);
    expect(await judge.grade(toy(source))).toMatchObject({ route: 'per-node', verdict: { kind: 'passed' } });
  });
});

describe('the real katas @slow', () => {
  const warm = routedJudge();
  const fresh = routedJudge({ submissionsPerIsolate: 0 });
  afterAll(() => Promise.all([warm.close(), fresh.close()]));
  const solution = (kata: string, file: string) =>
    readFileSync(join(import.meta.dirname, '../../../content/katas', kata, 'solutions', file), 'utf8');
  const judged = async (kata: string, source: string, schedules = 100) => {
    const request = { kata, language: 'typescript', source, seed: 1, schedules } as const;
    const [routed, standard] = await Promise.all([warm.grade(request), fresh.grade(request)]);
    expect(routed.verdict).toEqual(standard.verdict);
    return routed;
  };
  /** Throws at any object of another realm. */
  const own = `function own(value) {
    if (Object(value) !== value) return value;
    if (!(value instanceof Object)) throw 'foreign';
    Object.values(value).forEach(own);
    return value;
  }`;

  test('the clocks kata hands a submission only objects of its own realm', async () => {
    const base = solution('logical-clocks', 'class-and-loops.ts').replace(/^export (?=class|function)/gm, '');
    const source = `${base}${own}
      class P extends Process { receive(message) { return super.receive(own(message)); } }
      const s = (options) => simulate(own(options)), c = (trace) => concurrentPairs(own(trace)), v = (trace) => verify(own(trace));
      export { P as Process, s as simulate, c as concurrentPairs, v as verify };`;
    expect(await judged('logical-clocks', source, 400)).toMatchObject({ route: 'shared', verdict: { kind: 'passed' } });
  });

  const raft = (members: string) =>
    `${solution('raft-election', 'plain.js').replace('export class Node', 'class Honest')}${own}
    export class Node extends Honest { ${members} }`;

  test('the Raft kata hands a submission only objects of its own realm', async () => {
    const source = raft(`constructor(environment) { super(own(environment)); own(environment.disk.load()); }
      receive(from, message) { super.receive(from, own(message)); }`);
    expect(await judged('raft-election', source)).toMatchObject({ route: 'shared', verdict: { kind: 'passed' } });
  });

  test('a printed environment looks the same in a warm isolate as in a fresh one', async () => {
    const source = raft(
      `constructor(environment) { super(environment); console.log(environment, environment.send.length); } receive() {}`,
    );
    const { route, verdict } = await judged('raft-election', source);
    expect(route).toBe('shared');
    expect(JSON.stringify(verdict)).toContain('[function setTimer]');
  });

  test('the judge discards a warm isolate’s result if the program throws, even after a broken rule', async () => {
    const source = raft(
      `constructor(environment) { super(environment); if (environment.peers.length > 3) null.x; } receive() {}`,
    );
    expect(await judged('raft-election', source)).toMatchObject({ route: 'void', verdict: { kind: 'failed' } });
  });

  test.each(['logical-clocks', 'raft-election'])(
    'mutants of %s get the same verdicts in warm and fresh isolates',
    async (kata) => {
      const routes: string[] = [];
      // Until one has had a shared instance, take every mutant: the sample changes whenever a kata gains one.
      for (const [index, { source }] of (await mutantsOf(kata)).entries())
        if (index % byDepth(Infinity, 20) === 0 || !routes.includes('shared'))
          routes.push((await judged(kata, source, byDepth(30, 100))).route);
      expect(routes).toContain('shared');
    },
  );

  test('the payments kata hands out promises, and so never enters a warm isolate', async () => {
    const source = "export const handlePayment = () => ({ status: 400 }), schema = '', failureModes = [];";
    const { route } = await warm.grade({ kata: 'idempotent-payments', language: 'javascript', source, schedules: 1 });
    expect(route).toBe('ineligible');
  });
});
