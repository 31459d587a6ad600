// @slow
import { expect, test } from 'vitest';
import type { SessionResult } from '#contract/judge/judge-session.ts';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import type { Question } from '#contract/judge/suite-link.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import type { Suite } from '../../kit.d.ts';
import suiteOf from '../index.ts';
import { answered } from '../kit/checks.ts';
import kit from '../kit/index.ts';
import { say } from '../kit/say.ts';
import { described, echoing, lenient, toy } from '../testing/toy.ts';

const description = described({ nodes: { min: 3, max: 3 }, faults: ['reordering', 'loss', 'partitions'] });

/** Returns the counterexamples that stood before shrinking, and last the shrunk one. */
async function judged(source: string, authors: Suite, replay?: Counterexample): Promise<Counterexample[]> {
  const suite = suiteOf(description);
  suite.link!((text) => JSON.stringify({ answer: kit.answer(authors, JSON.parse(text) as Question, () => undefined) }));
  const results: SessionResult[] = [];
  function* keep(result: SessionResult): Generator<void, void> {
    results.push(result);
    yield;
  }
  const session = suite.open(inProcessProgram(source), {
    seed: 1,
    schedules: 300,
    budgeted: true,
    keep,
    ...(replay && { replay }),
  });
  await inTime(session.exploring(Infinity), suite);
  results.push(await inTime(session.concluding(), suite));
  return results.flatMap((result) => {
    if (result.kind === 'explored') return result.violations.map(({ counterexample }) => counterexample);
    return (result.kind === 'crashed' && result.counterexample) || [];
  });
}

/** It does something wrong as it is about to ask for the sixth time. */
const impatient = (wrong: string): string =>
  echoing
    .replace('ask(request) {', 'ask(request, tries = 1) {')
    .replace('[this.env.id, ...this.env.peers]', 'this.env.peers')
    .replace('for (const to of', `if (tries === 6) { ${wrong} }\n$&`)
    .replace('() => this.ask(request)', '() => this.ask(request, tries + 1)');

const silence: Suite = {
  request: lenient.request,
  always: { fine: ({ outputs: [told] }) => told && say`A node gave up ${told}.` },
};
const answering: Suite = { request: lenient.request, eventually: { fine: answered } };

test.each([
  ['a broken rule', impatient('this.env.tell(1);'), silence],
  ['a missed deadline', impatient('return;'), answering],
  ['a crash', impatient('throw new Error("Enough.");'), silence],
])('before it is shrunk, %s is stored as a script that replays', async (_, source, authors) => {
  const [provisional] = await judged(source, authors);
  expect(provisional!.schedule[0]).toMatchObject({ kind: 'cluster' });
  const again = (await judged(source, authors, provisional)).at(-1)!;
  const outline = ({ trace }: Counterexample) => trace.events.map(({ at, node, kind }) => [at, node, kind]);
  expect(outline(again)).toEqual(outline(provisional!));
});

test('a story leaves out the retries that reach no node, unless the rule is about time', async () => {
  const timers = async (source: string, authors: Suite) =>
    (await judged(source, authors)).at(-1)!.trace.events.filter(({ kind }) => kind === 'timer').length;
  expect(await timers(impatient('this.env.tell(1);'), silence)).toBe(1);
  expect(await timers(impatient('return;'), answering)).toBe(4);
});

test('a cut shrinks to about as long as the failure needs', async () => {
  const { schedule } = (await judged(impatient('return;').replace('=== 6', '=== 40'), answering)).at(-1)!;
  const lengths = schedule.flatMap(({ kind, ms }) => (kind === 'cut' ? [ms as number] : []));
  expect(Math.max(...lengths)).toBeGreaterThanOrEqual(3_800);
  expect(Math.max(...lengths)).toBeLessThan(5_200);
});

test.each([
  ['loss', false],
  ['partitions', true],
])('with only %s, a shrunk execution keeps a node’s needless message to itself: %s', (fault, keepsOwn) => {
  const source = `export class Node {
    heard = new Set();
    constructor(env) { this.env = env; }
    get(request) {
      for (const to of [this.env.id, ...this.env.peers]) this.env.send(to, request);
      this.env.setTimer(50, () => this.heard.has(-request) || this.env.tell(0));
    }
    put(request) { this.get(request); }
    receive(from, request) { if (request > 0 && from !== this.env.id) this.env.send(from, -request); this.heard.add(request); }
  }`;
  const always: Suite['always'] = { fine: ({ outputs }) => outputs.length > 0 && 'It heard no answer.' };
  const description = described({ nodes: { min: 2, max: 2 }, faults: [fault] });
  const verdict = toy(description, source, { request: lenient.request, always }).verdict(50);
  if (verdict.kind !== 'explored') throw new Error('The program has crashed.');
  const { events } = verdict.violations[0]!.counterexample.trace;
  expect(events.some(({ kind, message, node }) => kind === 'receive' && message?.from === node)).toBe(keepsOwn);
});
