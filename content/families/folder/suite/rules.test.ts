/** What a suite's rules see, and how their sentences reach a verdict. */
import { expect, test } from 'vitest';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { History, Suite } from '../kit.d.ts';
import { answered, findRepeat } from './kit/checks.ts';
import { linearizable } from './kit/linearizable.ts';
import { say } from './kit/say.ts';
import type { Seeded } from './schedules/seeded.ts';
import { described, historiesIn, lenient, refusal, toy } from './testing/toy.ts';

const node = (get: string, more = ''): string => `export class Node {
  constructor(env) { this.env = env; this.value = 0; ${more} }
  get(request) { const { env } = this; ${get} }
  put(request, value) { this.value = value; this.env.reply(request, null); }
  receive() {}
}`;
const local = node('env.reply(request, this.value)');

function violationOf(source: string, rules: Omit<Suite, 'request'>, description = described(), schedules = 40) {
  const result = toy(description, source, { request: lenient.request, ...rules }).verdict(schedules);
  if (result.kind !== 'explored') throw new Error(result.error);
  return result.violations[0];
}

test('linearizability names the two requests that no order explains, in a shrunk execution', () => {
  const fine = linearizable<number>({
    initial: 0,
    step: (value, request) => (request.operation === 'put' ? [request['value'], null] : [value, value]),
  });
  const { message, counterexample } = violationOf(local, { always: { fine } })!;
  expect(message).toMatch(
    /^No order of the requests explains these replies\. Node \d got put\(\d+\) at \d+ ms, and answered null at \d+ ms\. Node \d got get\(\) at \d+ ms, and answered 0 at \d+ ms\.$/,
  );
  expect(counterexample.trace.events.map(({ kind }) => kind)).toEqual(['start', 'start', 'local', 'local']);
  expect(counterexample.causes).toEqual([2, 2, 3, 3]);
  expect(violationOf(local, { always: { fine } }, described({ nodes: { min: 1, max: 1 } }))).toBeUndefined();
});

test('a request that is never answered ends at the deadline', () => {
  const { message, counterexample } = violationOf(node(''), { eventually: { fine: answered } })!;
  const [, asked, deadline] = counterexample.trace.events;
  expect(message).toBe(
    `Node 0 got get() at ${asked!.at} ms, but did not answer. The time ran out at ${asked!.at + 500} ms, 0.5 s after the last request or fault.`,
  );
  expect(deadline).toMatchObject({ at: asked!.at + 500, ledger: { deadline: true } });
});

test('a breach at the deadline shrinks to the end, long before its budget is spent', () => {
  let executions = 0;
  const fine = (history: History) => (executions++, answered(history));
  const { schedule } = violationOf(node(''), { eventually: { fine } })!.counterexample;
  expect(schedule).toMatchObject([
    { kind: 'cluster', ids: [0] },
    { kind: 'request', id: 1 },
  ]);
  expect(executions).toBeLessThan(200);
});

test.each([
  [500, undefined],
  [501, 'fine'],
])('a reply after %i ms breaks the rule: %s', (ms, rule) => {
  const source = node(`env.setTimer(${ms}, () => env.reply(request, 0))`);
  expect(violationOf(source, { eventually: { fine: answered } })?.invariant).toBe(rule);
});

test('a rare heartbeat is a late message, even behind a fast ticker, and the ticker alone is none', () => {
  const fine = ({ lateMessage }: History) => lateMessage && say`Sent ${lateMessage}.`;
  const ticking = (each: string) =>
    node('env.reply(request, 0)', `let n = 0; const tick = () => { ${each}; env.setTimer(10, tick); }; tick();`);
  const beating = ticking('if (++n % 300 === 0) env.send(env.id, n)');
  const { counterexample } = violationOf(beating, { eventually: { fine } }, described(), 200)!;
  expect(counterexample.trace.events.at(-1)).toMatchObject({ kind: 'timer', sent: [{ body: 300 }] });
  expect(violationOf(ticking(''), { eventually: { fine } })).toBeUndefined();
});

test('each survivor gets every final request of a list, unless too many would be open', () => {
  const finals = (count: number) => {
    const suite = { ...lenient, finalRequest: range(count).map((value) => ({ operation: 'put', value })) };
    return historiesIn(described(), local, suite, (kata) => kata.played(0))[0]!.finalRequests;
  };
  expect(finals(2).map(({ node, value }) => `${node}:${value}`)).toEqual(['0:0', '1:0', '2:0', '0:1', '1:1', '2:1']);
  expect(() => finals(5)).toThrow(refusal('makes 25 requests on 5 nodes, but only 20 may be open'));
});

test('each survivor gets the final request, after the time to settle', () => {
  const seen: History[] = [];
  const rules = {
    finalRequest: { operation: 'get' },
    eventually: { fine: (history: History) => void seen.push(history) },
  };
  violationOf(local, rules, described({ faults: ['crashes'] }));
  expect(seen.some(({ crashes }) => crashes.length > 0)).toBe(true);
  for (const { finalRequests, survivors, requests } of seen) {
    expect(finalRequests.filter(({ reply }) => reply).map(({ node }) => node)).toEqual(survivors);
    expect(finalRequests[0]!.at - requests.at(-survivors.length - 1)!.at).toBeGreaterThan(500);
  }
});

test('a request that names a node keeps that node while it shrinks, and goes where the suite expects', () => {
  const suite: Suite = {
    request: ({ node, nodes, random }) => ({ operation: 'put', value: random.pick(nodes.filter((id) => id !== node)) }),
    always: {
      fine({ requests, nodes }) {
        for (const { node, value } of requests) expect(nodes.filter((id) => id !== node)).toContain(value);
        const twice = findRepeat(requests, ({ value }) => value);
        return twice && say`${twice.first} and ${twice.again}`;
      },
    },
  };
  const description = described({ nodes: { min: 2, max: 5 }, faults: ['reordering', 'restarts'] });
  expect(toy(description, local, suite).verdict(60)).toMatchObject({ violations: [{ invariant: 'fine' }] });
});

test('a sentence that cites nothing points at the last event', () => {
  const fine = ({ messages, replies }: History) => replies.length > 0 && say`It took ${messages} of ${[1]}.`;
  const { message, counterexample } = violationOf(local, { always: { fine } })!;
  expect(message).toBe('It took 0 of [1].');
  expect(counterexample.violatedAt).toBe(counterexample.trace.events.length - 1);
});

test('a mistake in a later stage lengthens the test of an earlier one', () => {
  /** Counts the seeded executions without a restart. Only those ask the suite for requests. */
  function calmExecutions(breaks: boolean): number {
    let isSeeded = false;
    let count = 0;
    const { stages } = toy(described({ faults: ['restarts'] }), local, {
      request: (client) => ((isSeeded = true), lenient.request!(client)),
      always: {
        fine({ faults }) {
          if (isSeeded && faults.length === 0) count++;
          isSeeded = false;
          return breaks && faults.length > 0 && 'It restarted.';
        },
      },
    }).verdict(200);
    expect(stages!.map(({ outcome }) => outcome)).toEqual(['held', breaks ? 'broken' : 'held']);
    return count;
  }
  expect(calmExecutions(true)).toBeGreaterThan(calmExecutions(false));
});

test('a mistake that only a late stage’s schedules happen to show costs the stage that it needs', () => {
  const { verdict, scheduleAt } = toy(described({ faults: ['restarts'] }), local, {
    request: ({ n }) => ({ operation: 'put', value: n }),
    always: { fine: ({ requests }) => requests.length > 24 && 'It is long.' },
  });
  const schedules = range(200).map((index) => scheduleAt(index).schedule as Seeded);
  const first = schedules.findIndex(({ style }) => style === 'long' || style === 'sequence');
  expect(schedules[first]!.stage).toBe(1);
  expect(verdict(first + 1)).toMatchObject({ violations: [{ stage: 'calm' }] });
});

test('a reply that looks like an event is quoted, not cited', () => {
  const description = described({ operations: { get: { reply: 'json' } } });
  const { verdict } = toy(description, node('env.reply(request, { node: 0, at: 0, order: 99 })'), {
    request: () => ({ operation: 'get' }),
    always: { fine: ({ replies: [reply] }) => reply && say`It answered ${reply.value}.` },
  });
  expect(verdict(5)).toMatchObject({ violations: [{ message: 'It answered {"node":0,"at":0,"order":99}.' }] });
});
