/** The adversaries find kinds of mistake that no shipped mutant has, and spare a right program that is merely costly. @slow */
import { expect, test } from 'vitest';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Suite } from '../kit.d.ts';
import { answered, findRepeat } from './kit/checks.ts';
import type { Played } from './play/findings.ts';
import type { Seeded } from './schedules/seeded.ts';
import { described, echoing, lenient, toy } from './testing/toy.ts';

/** The executions of one style, among a verdict's first. */
function* ofStyle(
  style: Seeded['style'],
  { scheduleAt, played }: ReturnType<typeof toy>,
  count = 500,
): Generator<Played> {
  for (const index of range(count)) if ((scheduleAt(index).schedule as Seeded).style === style) yield played(index);
}

const isBroken = ({ findings }: Played): boolean => findings.size > 0;

const noting = described({
  operations: { note: { arguments: { value: 'integer' } } },
  faults: ['duplicates', 'crashes'],
});
const notes: Suite['request'] = ({ n }) => ({ operation: 'note', value: n });

test('a siege outlasts an uncapped backoff, even beside a fast ticker', () => {
  const source = echoing
    .replace('this.env = env;', '$& const tick = () => env.setTimer(10, tick); tick();')
    .replace('ask(request) {', 'ask(request, ms = 100) {')
    .replace('(100, () => this.ask(request))', '(ms, () => this.ask(request, 2 * ms))');
  const kata = toy(described({ faults: ['loss'], settleMs: 3_000 }), source, {
    ...lenient,
    eventually: { fine: answered },
  });
  expect(ofStyle('siege', kata, 200).some(isBroken)).toBe(true);
});

test('a long execution repeats a message that a memory of 32 has forgotten', () => {
  const source = `export class Node {
    seen = [];
    constructor(env) { this.env = env; }
    note(value) { this.env.send(this.env.id, value); }
    receive(_, value) {
      if (this.seen.includes(value)) return;
      this.seen = [...this.seen.slice(-31), value];
      this.env.tell(value);
    }
  }`;
  const always: Suite['always'] = { fine: ({ outputs }) => findRepeat(outputs, ({ value }) => value) && 'Twice.' };
  expect(ofStyle('long', toy(noting, source, { request: notes, always })).some(isBroken)).toBe(true);
});

test('a dam leaves a node with 15 messages that came too early', () => {
  const source = `export class Node {
    sent = 0;
    early = new Set();
    next = 0;
    constructor(env) { this.env = env; }
    note() { this.env.send(this.env.id, this.sent++); }
    receive(_, nth) {
      for (this.early.add(nth); this.early.delete(this.next); ) this.next++;
      if (this.early.size === 15) this.env.tell([...this.early]);
    }
  }`;
  const isNewestFirst = (list: number[]): boolean => list.every((nth, index) => nth === list[0]! - index);
  const always: Suite['always'] = {
    fine: ({ outputs }) => outputs.some(({ value }) => isNewestFirst(value as number[])) && 'Reversed.',
  };
  const kata = toy({ ...noting, faults: ['reordering'] }, source, { request: notes, always });
  expect(ofStyle('burst', kata).some(isBroken)).toBe(true);
});

test('a relay race hands on a request of a node whose earlier request nobody heard of', () => {
  const source = `export class Node {
    sent = 0;
    heard = new Set();
    constructor(env) { this.env = env; }
    note() { this.sent++; for (const to of this.env.peers) this.env.send(to, this.sent); }
    receive(from, nth) { if (!this.heard.has(from) && nth === 2) this.env.tell(from); this.heard.add(from); }
  }`;
  const always: Suite['always'] = {
    fine: ({ requests, outputs, crashes: [crash] }) =>
      outputs.some(({ value, order }) => value === requests[0]!.node && order < (crash?.order ?? 0)) && 'A gap.',
  };
  const kata = toy({ ...noting, faults: ['loss', 'crashes'] }, source, { request: notes, always });
  expect(ofStyle('relay', kata).some(isBroken)).toBe(true);
});

test('a chain repeats the answers to a node’s last request while its next one is stuck', () => {
  const source = `export class Node {
    heard = new Map();
    answered = new Set();
    constructor(env) { this.env = env; }
    get(request) { this.heard.set(request, new Set()); for (const to of this.env.peers) this.env.send(to, -request); }
    receive(from, request) {
      if (request < 0) return this.env.send(from, -request);
      const heard = this.heard.get(request);
      if (!heard) return;
      if (heard.has(from) && this.answered.has(request) && [...this.heard.keys()].at(-1) !== request) this.env.tell(0);
      if (heard.add(from).size < this.env.peers.length / 2 || this.answered.has(request)) return;
      this.answered.add(request);
      this.env.reply(request, 0);
    }
    put() {}
  }`;
  const always: Suite['always'] = { fine: ({ outputs }) => outputs.length > 0 && 'Stale.' };
  const description = described({ nodes: { min: 3, max: 3 }, faults: ['reordering', 'duplicates'] });
  const kata = toy(description, source, { request: () => ({ operation: 'get' }), always });
  expect(ofStyle('chain', kata, 100).some(isBroken)).toBe(true);
});

test.each([10, 100])('a marathon restarts a node that has overrun its block of %i by one', (block) => {
  const source = `export class Node {
    constructor(env) { this.env = env; this.next = this.end = env.disk.load() ?? 0; this.reserve(); }
    reserve() { this.env.disk.save((this.end += ${block})); }
    get(request) { if (this.next > this.end) this.reserve(); this.env.reply(request, this.next++); }
    put(request) { this.get(request); }
    receive() {}
  }`;
  const always: Suite['always'] = {
    fine: ({ replies }) => findRepeat(replies, ({ node, value }) => [node, value]) && 'Twice.',
  };
  const kata = toy(described({ faults: ['restarts'] }), source, { request: () => ({ operation: 'get' }), always });
  expect(ofStyle('marathon', kata).some(isBroken)).toBe(true);
});

test('a program that calls dead peers every 5 ms about each request never fills the memory', () => {
  const source = `export class Node {
    unheard = new Set();
    constructor(env) { this.env = env; }
    note(value) { for (const to of this.env.peers) this.push(to, value); }
    push(to, value) {
      if (this.unheard.delete(to + ' ' + -value)) return;
      this.env.send(to, value);
      this.env.setTimer(5, () => this.push(to, value));
    }
    receive(from, value) { if (value > 0) this.env.send(from, -value); else this.unheard.add(from + ' ' + value); }
  }`;
  const kata = toy({ ...noting, settleMs: 3_000 }, source, { ...lenient, request: notes });
  const sent = [...ofStyle('long', kata, 300).map(({ execution }) => execution.mail.letters.length)];
  expect(Math.max(...sent)).toBeGreaterThan(5_000);
  expect(Math.max(...sent)).toBeLessThan(20_000);
});
