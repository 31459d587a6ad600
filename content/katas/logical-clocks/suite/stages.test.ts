// @slow
/** Tests the four stages in the real sandbox, whose wording of an error decides what counts as not started. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const kata = 'logical-clocks';

const starterIn = (ending: string) => readFileSync(new URL(`../starter.${ending}`, import.meta.url), 'utf8');
const placeholder = (name: string) => `throw new Error('${name} is not written yet');`;
const written = (name: string, code: string): Edit => [placeholder(name), code];

const process = [
  written('localEvent', 'this.vector[this.id]++; return { lamport: ++this.lamport, vector: [...this.vector] };'),
  written('send', 'return { ...this.localEvent(), from: this.id, to: receiver };'),
  written(
    'receive',
    `this.lamport = Math.max(this.lamport, message.lamport);
     this.vector = this.vector.map((own, id) => Math.max(own, message.vector[id]));
     return this.localEvent();`,
  ),
];
const simulate = written(
  'simulate',
  `if (kind === 'local') trace.push({ process, kind, ...nodes[process].localEvent() });
   else if (kind === 'send') {
     const sent = nodes[process].send(take(others));
     queues[sent.to].push({ message: tick, sent });
     trace.push({ process, kind, message: tick, ...sent });
   } else {
     const { message, sent } = take(queues[process]);
     trace.push({ process, kind, message, ...nodes[process].receive(sent) });
   }`,
);
const concurrentPairs = written('concurrentPairs', 'return !less(trace[i], trace[j]) && !less(trace[j], trace[i]);');
const less = `const less = ({ vector: a }, { vector: b }) => a.every((x, i) => x <= b[i]) && a.some((x, i) => x < b[i]);`;
const starterWith = (...edits: Edit[]) => `${applied(edits, starterIn('js'))}\n${less}`;

/** The shape of the released starters and signatures: each body is one throw. */
const released = (error: (name: string) => string) =>
  `export class Process { ${['localEvent', 'send', 'receive'].map((name) => `${name}() { ${error(name)} }`).join('\n')} }
   ${['simulate', 'concurrentPairs', 'verify'].map((name) => `export function ${name}(given) { ${error(name)} }`).join('\n')}`;

const request = (source: string) => ({ kata, language: 'typescript', source, seed: 1 }) as const;
const outcomesOf = (result: object) =>
  (result as { stages?: { outcome: string }[] }).stages?.map(({ outcome }) => outcome).join(' ');
const grade = (source: string) => judge.grade({ ...request(source), schedules: 150 });

describe('Submit', { timeout: 60_000 }, () => {
  test.each([
    ['the TypeScript starter', starterIn('ts')],
    ['the JavaScript starter', starterIn('js')],
    ['a released starter', released(placeholder)],
    ['the released signatures', released(() => 'throw new Error();')],
  ])('the judge finds nothing started in %s', async (_, source) => {
    const verdict = await grade(source);
    expect(verdict).toMatchObject({ kind: 'crashed', unfinished: true });
    expect(outcomesOf(verdict)).toBe('not-started not-started not-started not-started');
  });

  const onlyLocal = written(
    'simulate',
    `if (kind !== 'local') ${placeholder('simulate')} trace.push({ process, kind, ...nodes[process].localEvent() });`,
  );
  const rest = '`concurrentPairs` and `verify` are not started.';
  test.each([
    ['one method', process.slice(0, 1), `\`Process.send\`, \`simulate\`, ${rest}`, 'not-started not-started'],
    ['two methods', process.slice(0, 2), `\`Process.receive\`, \`simulate\`, ${rest}`, 'not-started not-started'],
    ['one kind of event in simulate', [...process, onlyLocal], `The rest of \`simulate\`, ${rest}`, 'held not-started'],
    ['simulate before Process', [simulate], `\`Process\`, ${rest}`, 'not-started not-reached'],
  ])('the verdict lists the unwritten functions after %s', async (_, edits, error, outcomes) => {
    const verdict = await grade(starterWith(...edits));
    expect(verdict).toMatchObject({ kind: 'crashed', unfinished: true, error });
    expect(outcomesOf(verdict)).toBe(`${outcomes} not-started not-started`);
  });

  test('of two mistakes, only the one in the vector is the cause of a wrong order', async () => {
    const mergesNothing = written('receive', 'return this.localEvent();');
    const violations = violationsOf(await grade(starterWith(...process.slice(0, 2), mergesNothing)));
    expect(violations.map(({ invariant, cause }) => [invariant, cause?.invariant])).toEqual([
      ['merge-takes-maximum', undefined],
      ['lamport-exceeds-both', undefined],
      ['vector-order-is-causality', 'merge-takes-maximum'],
    ]);
  });

  test.each([
    [
      'delivered-once',
      'message-numbers-are-unique',
      [simulate[0], String(simulate[1]).replaceAll('message: tick', 'message: 0')],
    ],
    ['concurrent-pairs-complete', 'answers-well-formed', ['return pairsWhere(trace.length, (i', 'return 7; ((i']],
  ] as const)('%s stays silent once %s is broken', async (silent, premise, edit) => {
    const broken = violationsOf(await grade(starterWith(...process, edit))).map(({ invariant }) => invariant);
    expect(broken).toContain(premise);
    expect(broken).not.toContain(silent);
  });

  test('the judge blames only the stage that broke a rule which two stages share', async () => {
    const verdict = await grade(
      starterWith(...process, concurrentPairs, ['return pairsWhere(trace.length, (a', 'return 7; ((a']),
    );
    expect([verdict.kind, outcomesOf(verdict)]).toEqual(['failed', 'held not-started held broken']);
  });

  test('the judge does not blame simulate for stamps that Process got wrong', async () => {
    const live = written(
      'localEvent',
      'this.vector[this.id]++; return { lamport: ++this.lamport, vector: this.vector };',
    );
    const verdict = await grade(starterWith(live, ...process.slice(1), simulate));
    if (verdict.kind !== 'failed') throw new Error(verdict.kind);
    expect(verdict.violations.length).toBeGreaterThan(1);
    expect(verdict.violations.map(({ within }) => within)).not.toContain('simulate');
  });

  test.each([
    ['a TypeError', 'return trace[99].lamport;'],
    ['an error without a message', 'throw new Error();'],
    ['the placeholder of another function', 'return concurrentPairs(trace).length > 0;'],
  ])('the judge reports a function that throws %s as a crash', async (_, code) => {
    const verdict = await grade(starterWith(...process, written('verify', code)));
    expect(verdict).not.toHaveProperty('unfinished');
    expect([verdict.kind, outcomesOf(verdict)]).toEqual(['crashed', 'held not-started not-started broken']);
  });
});

describe('Run', { timeout: 60_000 }, () => {
  const run = (...edits: Edit[]) => judge.run(request(starterWith(...edits)));

  test('Run reports the untouched starter as unfinished', async () => {
    expect(await run()).toMatchObject({ kind: 'crashed', unfinished: true });
  });

  test('Run reports a partial Process as unfinished, even if simulate is written', async () => {
    const error = expect.stringMatching(/^`Process.receive`, /) as string;
    expect(await run(...process.slice(0, 2), simulate)).toMatchObject({ kind: 'crashed', unfinished: true, error });
  });

  test('Run drives a Process itself until simulate is written', async () => {
    const report = await run(...process);
    if (report.kind !== 'ran') throw new Error(report.kind);
    expect([report.complaints, report.pairs]).toEqual([[], undefined]);
    expect(outcomesOf(report)).toBe('started not-started not-started not-started');
    expect(report.trace.events).toHaveLength(50);
    expect(new Set(report.trace.events.map(({ kind }) => kind))).toEqual(new Set(['local', 'send', 'receive']));
  });

  test('Run also finds the concurrent pairs when it drives a Process itself', async () => {
    const report = await run(...process, concurrentPairs);
    expect(report.kind === 'ran' && report.pairs?.length).toBeGreaterThan(100);
  });

  test('Run shows wrong clocks without judging them, and says if it cannot read them', async () => {
    const [localEvent, send] = process;
    const wrong = await run(localEvent!, send!, written('receive', 'return this.localEvent();'));
    expect(wrong.kind === 'ran' && wrong.trace.events.filter(({ ledger }) => ledger)).toEqual([]);
    expect(await run(localEvent!, send!, written('receive', 'return;'))).toMatchObject({
      kind: 'ran',
      complaints: [expect.stringMatching(/^After receive\(\) on process \d at tick \d+, its answer is undefined/)],
    });
  });
});
