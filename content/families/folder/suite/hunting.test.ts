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
  count = 1_000,
): Generator<Played> {
  for (const index of range(count)) if ((scheduleAt(index).schedule as Seeded).style === style) yield played(index);
}

const isBroken = ({ findings }: Played): boolean => findings.size > 0;

const noting = described({
  operations: { note: { arguments: { value: 'integer' } } },
  faults: ['duplicates', 'crashes'],
});
const notes: Suite['request'] = ({ n }) => ({ operation: 'note', value: n });

test('a partition outlasts an uncapped backoff, even beside a fast ticker', () => {
  const source = echoing
    .replace('this.env = env;', '$& const tick = () => env.setTimer(10, tick); tick();')
    .replace('ask(request) {', 'ask(request, ms = 100) {')
    .replace('(100, () => this.ask(request))', '(ms, () => this.ask(request, 2 * ms))');
  const kata = toy(described({ faults: ['loss'], settleMs: 3_000 }), source, {
    ...lenient,
    eventually: { fine: answered },
  });
  expect(ofStyle('partition', kata).some(isBroken)).toBe(true);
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

test('a backlog leaves a node with 15 messages that came too early', () => {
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

test('a node crashes once another has heard of its second request, but not of its first', () => {
  const source = `export class Node {
    sent = 0;
    heard = new Set();
    constructor(env) { this.env = env; }
    note() { this.sent++; for (const to of this.env.peers) this.env.send(to, this.sent); }
    receive(from, nth) { if (!this.heard.has(from) && nth === 2) this.env.tell(from); this.heard.add(from); }
  }`;
  const always: Suite['always'] = {
    fine: ({ requests, outputs, crashes: [crash] }) =>
      outputs.some(({ value }) => value === requests[0]!.node && value === crash?.node) && 'A gap.',
  };
  const kata = toy({ ...noting, faults: ['loss', 'crashes'] }, source, { request: notes, always });
  expect(ofStyle('short', kata).some(isBroken)).toBe(true);
});

test('a cascade leaves the news with one node, after three others have passed it on and crashed', () => {
  const source = `export class Node {
    constructor(env) { this.env = env; }
    note() { this.receive(-1, 0); }
    receive(_, hops) {
      if (this.knows) return;
      this.knows = true;
      this.env.tell(hops);
      this.env.setTimer(500, () => { for (const to of this.env.peers) this.env.send(to, hops + 1); });
    }
  }`;
  const always: Suite['always'] = {
    fine: ({ outputs, crashes }) => crashes.length >= 3 && outputs.some(({ value }) => value === 3) && 'Three hops.',
  };
  const kata = toy({ ...noting, faults: ['crashes'], survivors: 'any', settleMs: 3_000 }, source, {
    request: notes,
    always,
  });
  expect(ofStyle('cascade', kata).some(isBroken)).toBe(true);
});

test('leader changes repeat the answers to a node’s last request while its next one is an answer short', () => {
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
  expect(ofStyle('leaders', kata, 100).some(isBroken)).toBe(true);
});

test.each([10, 100])('a sequence restarts a node that has overrun its block of %i by one', (block) => {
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
  expect(ofStyle('sequence', kata).some(isBroken)).toBe(true);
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

test.each([1_000, 60_000, 200_000])('a partition outlasts a node that answers alone after %i ms', (ms) => {
  const source = echoing
    .replace('this.ask(request); }', `this.ask(request); this.env.setTimer(${ms}, () => this.giveUp(request)); }`)
    .replace('(100, () => this.ask', `(${ms / 10}, () => this.ask`)
    .replace('receive(', 'giveUp(request) { if (this.open.has(request)) this.env.tell(request); } $&');
  const always: Suite['always'] = { fine: ({ outputs }) => outputs.length > 0 && 'It gave up.' };
  const kata = toy(described({ faults: ['partitions'] }), source, { request: lenient.request, always });
  expect(ofStyle('partition', kata).some(isBroken)).toBe(true);
});

test('a fixed cut outlasts a node that answers alone after 600 quick retries', () => {
  const source = echoing
    .replace('this.ask(request); }', 'this.ask(request); this.env.setTimer(30_000, () => this.giveUp(request)); }')
    .replace('(100, () => this.ask', '(50, () => this.ask')
    .replace('receive(', 'giveUp(request) { if (this.open.has(request)) this.env.tell(request); } $&');
  const always: Suite['always'] = { fine: ({ outputs }) => outputs.length > 0 && 'It gave up.' };
  const kata = toy(described({ faults: ['partitions'] }), source, { request: lenient.request, always });
  expect(ofStyle('isolation', kata, 30).some(isBroken)).toBe(true);
});

test('no adversary lets a backlog of heartbeats grow until it fills the memory', () => {
  const source = `export class Node {
    unheard = new Map();
    sent = 0;
    constructor(env) { this.env = env; this.beat(); }
    beat() {
      for (const to of this.env.peers) this.unheard.set(++this.sent, to);
      for (const [nth, to] of this.unheard) this.env.send(to, nth);
      this.env.setTimer(25, () => this.beat());
    }
    get() {}
    put() {}
    receive(from, nth) { if (nth > 0) this.env.send(from, -nth); else this.unheard.delete(-nth); }
  }`;
  const { played } = toy(described({ nodes: { min: 3, max: 3 }, faults: ['loss'], settleMs: 10_000 }), source);
  const sent = range(40).map((index) => played(index).execution.mail.letters.length);
  expect(Math.max(...sent)).toBeGreaterThan(10_000);
  expect(Math.max(...sent)).toBeLessThan(30_000);
});

test('a partition goes on although every request is answered at once', () => {
  const source = `export class Node {
    constructor(env) { this.env = env; this.heardAt = 0; this.beat(); }
    beat() {
      if (this.env.now() - this.heardAt > 2_000) this.env.tell('alone');
      for (const to of this.env.peers) this.env.send(to, 0);
      this.env.setTimer(100, () => this.beat());
    }
    get(request) { this.env.reply(request, 0); }
    put(request) { this.env.reply(request, null); }
    receive() { this.heardAt = this.env.now(); }
  }`;
  const always: Suite['always'] = { fine: ({ outputs }) => outputs.length > 0 && 'Alone.' };
  const kata = toy(described({ nodes: { min: 3, max: 3 }, faults: ['loss'] }), source, {
    request: lenient.request,
    always,
  });
  expect(ofStyle('partition', kata).some(isBroken)).toBe(true);
});

/** A node that hears no leader stands, wins with a majority of answers, and then reports itself and keeps the others quiet. */
const electing = (timeoutMs: number): string => `export class Node {
  term = 0;
  constructor(env) { this.env = env; this.wait(); }
  after(ms, then) { if (this.timer) this.env.clearTimer(this.timer); this.timer = this.env.setTimer(ms, then); }
  wait() { this.votes = undefined; this.after(${timeoutMs} * (1 + this.env.random()), () => this.stand()); }
  toAll(message) { for (const to of this.env.peers) this.env.send(to, { ...message, term: this.term }); }
  stand() { this.wait(); this.term++; this.votes = 1; this.toAll({ stands: true }); }
  beat() { this.leads = this.term; this.toAll({}); this.after(${timeoutMs / 4}, () => this.beat()); }
  get(request) { if (this.leads === this.term) this.toAll({ request }); }
  put(request) { this.get(request); }
  receive(from, { term, stands, votes }) {
    if (term < this.term) return this.env.send(from, { term: this.term });
    if (term > this.term && stands) this.env.send(from, { term, votes: true });
    if (term > this.term || !(stands || votes)) { this.term = term; this.wait(); }
    if (votes && ++this.votes === 2) { this.env.tell(term); this.beat(); }
  }
}`;

/** The same program, with one short timer that counts all its time-outs down. */
const ticking = (source: string, tickMs: number): string =>
  source
    .replace(/after\(ms, then\) .*/, 'after(ms, then) { this.due = { at: this.env.now() + ms, then }; }')
    .replace('this.wait(); }', 'this.wait(); this.tick(); }')
    .replace(
      'get(request)',
      `tick() {
      this.env.setTimer(${tickMs}, () => this.tick());
      if (this.env.now() >= this.due.at) this.due.then();
    }
    $&`,
    );

test('the first request waits for an election, even if the program counts ticks', () => {
  const description = described({ nodes: { min: 3, max: 3 }, faults: ['reordering'], settleMs: 10_000 });
  const all = ofStyle('leaders', toy(description, ticking(electing(300), 10)), 60).toArray();
  const firstRequests = all.flatMap(({ turns }) => turns.find(({ kind }) => kind === 'local')?.at ?? []);
  expect(firstRequests.length).toBeGreaterThan(10);
  expect(Math.min(...firstRequests)).toBeGreaterThan(300);
  for (const { execution } of all) expect(execution.timeoutMs).toBeGreaterThanOrEqual(300);
});

test.each([
  { timeoutMs: 50, faults: ['reordering'] },
  { timeoutMs: 3_000, faults: ['reordering'] },
  { timeoutMs: 300, faults: ['loss'] },
  { timeoutMs: 300, faults: ['partitions'] },
])('leaders take turns, with time-outs of $timeoutMs ms and only $faults', ({ timeoutMs, faults }) => {
  const description = described({ nodes: { min: 3, max: 3 }, faults, settleMs: 10_000 });
  const kata = toy(description, electing(timeoutMs));
  const leaders = ofStyle('leaders', kata, 100).map(({ execution: { clients } }) =>
    clients.entries.flatMap(({ witnessed: { kind, node } }) => (kind === 'output' ? [node] : [])),
  );
  const takeTurns = ([a, b, c, d]: number[]): boolean => d !== undefined && a !== b && a === c && b === d;
  expect(leaders.filter(takeTurns).toArray().length).toBeGreaterThanOrEqual(3);
});
