/** What an execution forgets. ../../records-budget.test.ts has the limits that the sandbox sets. */
import { expect, test } from 'vitest';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { faultNames } from '#contract/folder/stages.ts';
import { byDepth } from '#contract/testing/depth.ts';
import type { Outcome } from '#grader/kit/scenario/scenario.ts';
import { described, toy } from '../testing/toy.ts';
import { Clipped } from './clipped.ts';
import type { Played } from './findings.ts';
import { traceOf } from './trace.ts';

/** It asks until a majority has echoed, and throws if a message or its disk lacks the padding. */
const padded = (units: number): string => `const pad = 'x'.repeat(${units});
export class Node {
  open = new Map();
  constructor(env) { this.env = env; this.check(env.disk.load() ?? { pad }); }
  check(value) { if (value.pad !== pad) throw new Error('A value has lost its body'); }
  get(request) { this.begin(request, 0); }
  put(request) { this.env.disk.save({ request, pad }); this.begin(request, null); }
  begin(request, value) { this.open.set(request, { value, heard: new Set() }); this.ask(request); }
  ask(request) {
    if (!this.open.has(request)) return;
    for (const to of [this.env.id, ...this.env.peers]) this.env.send(to, { type: 'ask', request, pad });
    this.env.setTimer(100, () => this.ask(request));
  }
  receive(from, message) {
    this.check(message);
    const { type, request } = message;
    if (type === 'ask') return this.env.send(from, { type: 'echo', request, pad });
    const open = this.open.get(request);
    if (!open || open.heard.add(from).size <= (this.env.peers.length + 1) / 2) return;
    this.open.delete(request);
    this.env.reply(request, open.value);
  }
}`;

function observed(outcome: Outcome): Played {
  if (outcome.kind === 'crashed') throw outcome.crash;
  return outcome.observed as Played;
}

const clippedLetters = ({ execution }: Played) => execution.mail.letters.filter(({ clipped }) => clipped);

test('long messages play and show as short ones do, in seeded executions and in their scripts @slow', () => {
  const description = described({ faults: faultNames });
  const short = toy(description, padded(420));
  const long = toy(description, padded(9_000));
  const clipped = { seeded: 0, script: 0 };
  for (const index of range(byDepth(300, 3_000))) {
    const seeded = long.scheduleAt(index);
    const outcome = long.play(seeded);
    const played = observed(outcome);
    expect(traceOf(played)).toEqual(traceOf(short.played(index)));
    if (clippedLetters(played).length === 0 && played.execution.mail.letters.length < 250) continue;
    const [script] = seeded.smaller({ kind: 'crashed', observed: outcome.kind === 'played' && outcome.kept() });
    const again = observed(long.play(script!));
    expect(traceOf(again)).toEqual(traceOf(observed(short.play(short.fromData(script!.asData())))));
    clipped.seeded += clippedLetters(played).length;
    clipped.script += clippedLetters(again).length;
  }
  expect(clipped.seeded).toBeGreaterThan(1_000);
  expect(clipped.script).toBeGreaterThan(1_000);
});

/** Passes a long message back and forth 200 times, and saves it each time. */
const rally = `const pad = 'x'.repeat(100_000);
export class Node {
  constructor(env) { this.env = env; if (env.id === 0) env.send(env.id, { hops: 0, pad }); }
  get(request) { this.env.reply(request, 0); }
  put(request) { this.env.reply(request, null); }
  receive(from, { hops }) {
    this.env.disk.save({ hops, pad });
    if (hops < 199) this.env.send(from, { hops: hops + 1, pad });
  }
}`;
const patient = { request: () => ({ operation: 'get' }), eventually: { fine: () => 'Wait.' } };

test('an execution keeps only the latest messages and saved states whole', () => {
  const played = toy(described({ faults: ['restarts'], settleMs: 3_000 }), rally, patient).played(0);
  const saves = played.turns.filter(({ saved }) => saved !== undefined);
  const { letters } = played.execution.mail;
  expect([letters.length, saves.length]).toEqual([200, 200]);
  // A sweep comes after every 2 MiB.
  expect(letters.filter(({ flight }) => flight.message !== null).length).toBeLessThan(13);
  expect(saves.filter(({ saved }) => !(saved instanceof Clipped)).length).toBeLessThan(13);
  expect(letters.filter(({ flight }) => flight.disk !== null)).toEqual([]);
});

test('a failing execution is kept for shrinking without its messages and saved states', () => {
  const { play, scheduleAt } = toy(described({ faults: ['restarts'], settleMs: 3_000 }), rally, patient);
  const outcome = play(scheduleAt(0));
  const kept = outcome.kind === 'played' ? JSON.stringify(outcome.kept()) : '';
  expect(kept).toContain('sentAt');
  expect(kept).not.toContain('xxx');
});
