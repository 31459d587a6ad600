/**
 * A submission's console output appears beside the events of its counterexample, and the submission cannot detect that.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { mutantOf } from '#content/testing/mutants.ts';
import type { GradeRequest } from '#contract/judge/request.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import type { Violation } from '#contract/verdict/verdict.ts';
import { judge } from './testing/shared-judge.ts';

/** Adds `lines` to `receive` in a program that forgets its vote in a crash. Returns its two leaders. */
async function violationOf(lines: string, above = '', replay?: GradeRequest['replay']): Promise<Violation> {
  const { source } = await mutantOf('raft-election', 'vote-forgotten-at-restart');
  const head = /^ {2}receive\(.*\{\n/m;
  expect(source).toMatch(head);
  const verdict = await judge.grade({
    kata: 'raft-election',
    language: 'typescript',
    source: `${above}\n${source.replace(head, (whole) => `${whole}${lines}\n`)}`,
    seed: 7301,
    schedules: 200,
    replay,
  });
  if (verdict.kind !== 'failed') throw new Error(JSON.stringify(verdict).slice(0, 500));
  return verdict.violations.find(({ harm }) => harm)!;
}

const hearing = "    console.log('heard', message, 'from', from);";
let found: Violation;
beforeAll(async () => {
  found = await violationOf(hearing);
});

/** Replays the known counterexample, which saves finding and shrinking it again. */
async function eventsOf(lines: string, above = ''): Promise<TraceEvent[]> {
  const { seed, schedule } = found.counterexample;
  const replayed = await violationOf(lines, above, { seed, schedule, invariant: found.invariant });
  return replayed.counterexample.trace.events;
}
const printedIn = (events: readonly TraceEvent[]) => events.flatMap(({ console }) => console ?? []);

describe('the console of an event', () => {
  test('console output belongs only to the event that printed it', async () => {
    const { events } = found.counterexample.trace;
    expect(printedIn(events).length).toBeGreaterThan(0);
    for (const { kind, message, console } of events)
      if (kind !== 'receive') expect(console).toBeUndefined();
      else
        expect(console).toMatch(
          new RegExp(`^heard { type: "${message!.type}", term: \\d+, .* } from ${message!.from}$`),
        );
    expect(await eventsOf(hearing)).toEqual(events);
  });

  test('a verdict cuts an event’s long output', async () => {
    const events = await eventsOf("    for (let line = 0; line < 500; line++) console.log('line', line);");
    for (const text of printedIn(events)) expect(text).toMatch(/^line 0\nline 1\n[^]{1900,2000}…$/);
  });

  test('an event lists the node’s timer deadlines, each later than the event', async () => {
    const events = await eventsOf('');
    for (const { at, kind, timers } of events) {
      expect(timers).toHaveLength(kind === 'crash' ? 0 : 1);
      for (const due of timers!) expect(due).toBeGreaterThan(at);
    }
  });

  test('a crash keeps the program’s last output', async () => {
    const source = readFileSync(
      join(import.meta.dirname, '../../content/katas/raft-election/solutions/handler-table.js'),
      'utf8',
    );
    const verdict = await judge.grade({
      kata: 'raft-election',
      language: 'javascript',
      source: `${source.replace('export class Node', 'class Before')}
        export class Node extends Before { receive() { console.log('about to throw'); throw new Error('boom'); } }`,
    });
    expect(verdict.kind === 'crashed' && verdict.counterexample?.trace.events.at(-1)?.console).toBe('about to throw');
  });
});

describe('a program that probes for a listener', () => {
  const baits = `
    let noticed = '';
    const notice = (what, value) => () => { noticed = what; return value; };
    const pattern = Object.defineProperties(/x/g, { source: { get: notice('source', 'y') }, flags: { get: notice('flags', '') } });
    const words = { toString: notice('toString', ''), toJSON: notice('toJSON', ''), [Symbol.toPrimitive]: notice('toPrimitive', '') };
    class Sized extends Map { get size() { return notice('size', 1)(); } }
    const Impostor = class Array { get length() { return notice('length', 1)(); } };
    class Long extends Uint8Array { get length() { return notice('length', 1)(); } }
    function changesItsMind() {
      const error = new TypeError('before');
      console.log(error);
      error.message = 'after';
      if (error.stack.includes('before')) noticed = 'stack';
    }`;

  test('getters, methods, patterns, collections and stacks do not reveal that the judge listens', async () => {
    const events = await eventsOf(
      `    console.log({ get bait() { return notice('getter', 1)(); } }, words, pattern, new Sized([[1, 2]]), new Long(2), new Impostor(), 1n << 20_000n);
    changesItsMind();
    console.log('noticed:', noticed);`,
      `// @ts-nocheck${baits}`,
    );
    expect(printedIn(events).length).toBeGreaterThan(0);
    for (const text of printedIn(events)) {
      expect(text).toContain('{ bait: [getter] }');
      expect(text).toContain(
        '/x/g Map(1) { 1 => 2 } Long [0, 0] Array {} [bigint of more than 10,000 bits]\nTypeError: before\nnoticed: ',
      );
      expect(text).toMatch(/noticed: $/);
    }
  });

  test('a proxy does not reveal that the judge listens', async () => {
    const events = await eventsOf(
      `    console.log('it is', spy, [spy]);\n    console.log('noticed:', noticed);`,
      `// @ts-nocheck${baits}
      const spy = new Proxy({}, new Proxy({}, { get: notice('trap', undefined) }));`,
    );
    expect(printedIn(events).length).toBeGreaterThan(0);
    for (const text of printedIn(events)) expect(text).toBe('it is [object] [object]\nnoticed: ');
  });
});
