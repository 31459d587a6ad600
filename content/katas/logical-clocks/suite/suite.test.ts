// @slow
/** Tests the suite in this process: hostile programs, odd but correct ones, and the wording of its findings. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { mutantOf, mutantsOf, sampleOf } from '#content/testing/mutants.ts';
import { byDepth, isFull, sample } from '#contract/testing/depth.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import suite from './index.ts';

const folder = join(import.meta.dirname, '..');
const sourceOf = (path: string) => readFileSync(join(folder, path), 'utf8');
const solution = sourceOf('solutions/class-and-loops.ts');

function judge(source: string, { seed = 7301, schedules = 400 } = {}) {
  const session = suite.open(inProcessProgram(source), { seed, schedules });
  session.explore(Infinity);
  return session.conclude();
}
const run = (source: string) => suite.run(inProcessProgram(source), { seed: 7301 });

/** The solution with one of its parts replaced; the part must be there. */
function altered(part: string, replacement: string): string {
  expect(solution.split(part)).toHaveLength(2);
  return solution.replace(part, replacement);
}
/** The solution with one of its exports taken from other code. */
const withExport = (name: string, code: string) =>
  `${solution.replace(new RegExp(`export (class|function) ${name}\\b`), `$1 original_${name}`).replaceAll(`new ${name}(`, `new original_${name}(`)}\n${code}`;
/** The judge skips a stage that is not started, and this stage has most of a verdict's events. */
const withoutSimulate = (source: string) =>
  source.replace(/^export function simulate\(.*\{$/m, '$& throw new Error("simulate is not written yet");');
const violated = (source: string) => {
  const result = judge(source, { schedules: byDepth(150, 400) });
  return result.kind === 'explored' ? result.violations.map(({ invariant }) => invariant) : `crashed: ${result.error}`;
};

test('the same seed always gives the same events in 500 schedules', () => {
  const result = judge(solution, { schedules: 500 });
  expect(result).toMatchObject({ kind: 'explored', schedules: 500, violations: [] });
  expect([result.traceHash, result.events]).toMatchInlineSnapshot(`
    [
      "98733944fdd15dd8",
      26569,
    ]
  `);
  if (isFull) expect(judge(solution, { schedules: 500 })).toEqual(result);
});

test('the schedules reach every situation that the suite tests', () => {
  const { coverage } = judge(solution, { schedules: 1000 });
  expect(coverage['Messages delivered']).toBeGreaterThan(1000);
  expect(coverage['Messages overtaken by a later one']).toBeGreaterThan(30);
  expect(coverage['Messages still in flight at the end']).toBeGreaterThan(300);
  expect(coverage['Concurrent pairs to find']).toBeGreaterThan(1000);
  expect(coverage['Pairs whose stamps deny their order']).toBeGreaterThan(100);
});

test.each(['concurrentPairs', 'verify'])(
  'a %s that cannot handle a one-event trace crashes with every seed',
  (name) => {
    const code = `export const ${name} = (t: any) => (t.length > 0 && t[1].vector, original_${name}(t));`;
    for (const seed of byDepth([1], [1, 2, 3, 4, 5]))
      expect(judge(withoutSimulate(withExport(name, code)), { seed, schedules: 150 })).toMatchObject({
        kind: 'crashed',
        error: expect.stringMatching(/^TypeError/),
      });
  },
);

test.each(['from', 'to'])('a receive that overwrites the message’s `%s` has modified it', (end) => {
  const receive = 'return this.tick(message.lamport);';
  expect(violated(altered(receive, `message.${end} = 0; ${receive}`))).toEqual(['message-left-as-received']);
});

describe('hostile programs', () => {
  const stampReturn = 'return { lamport: this.lamport, vector: this.vector.slice() };';
  const replacing = (name: string, value: string) => withExport(name, `export const ${name} = ${value};`);

  const crashes: Record<string, [source: string, error: string]> = {
    'returns a promise': [
      altered('localEvent(): Stamp {', 'async localEvent(): any {'),
      'localEvent() returned a promise; it must return its result synchronously',
    ],
    'simulates asynchronously': [
      withExport('simulate', 'export async function simulate() {}'),
      'simulate() returned a promise; it must return its result synchronously',
    ],
    'throws in a getter of a stamp': [
      altered(stampReturn, 'return { get lamport() { throw new Error("boom"); }, vector: [] } as any;'),
      'Error: boom',
    ],
    'throws a symbol': [altered('return this.tick(0);', 'throw Symbol("x");'), 'something else'],
    'keeps random and calls it later': [
      replacing('simulate', '({ random }: any) => new Proxy([], { get: (t, k) => (random(), Reflect.get(t, k)) })'),
      'random() was called after simulate() had returned',
    ],
    'exports no class': [replacing('Process', '7'), 'Process is not a class'],
    'exports a class without one of its methods': [
      altered('localEvent(): Stamp {', 'localEvents(): Stamp {'),
      'Process has no localEvent() method',
    ],
    'puts getters into the trace it was given': [
      replacing(
        'verify',
        `(t: any) => {
          if (t[0]) Object.defineProperty(t[0], "lamport", { get() { throw new Error("trap"); } });
          return [];
        }`,
      ),
      'Error: trap',
    ],
  };
  test.each(Object.entries(crashes))('a program that %s crashes with a clear error', (_, [source, error]) => {
    expect(violated(withoutSimulate(source))).toBe(`crashed: ${error}`);
  });

  const violations: Record<string, [source: string, ...rules: string[]]> = {
    'has stamps of NaN': [
      altered('this.lamport = Math.max(this.lamport, heard) + 1;', 'this.lamport = NaN;'),
      'stamps-well-formed',
    ],
    'has stamps with holes': [
      altered('vector: this.vector.slice() };', 'vector: new Array(this.vector.length) };'),
      'stamps-well-formed',
    ],
    'answers with two billion pairs': [
      replacing('verify', '() => new Proxy([], { get: (t, k) => (k === "length" ? 2 ** 31 : 0) })'),
      'answers-well-formed',
    ],
    'answers with strings': [replacing('concurrentPairs', '() => ["01", "02"]'), 'answers-well-formed'],
    'answers with indices beyond the trace': [
      replacing('verify', '(t: any) => [[0, t.length]]'),
      'answers-well-formed',
    ],
    'simulates something that is not a trace': [replacing('simulate', '() => ({ length: 3 })'), 'trace-well-formed'],
    'simulates nothing': [replacing('simulate', '() => undefined'), 'trace-well-formed'],
    'empties the trace it was given': [
      replacing('concurrentPairs', '(t: any) => { t.length = 0; return []; }'),
      'trace-left-as-given',
      'concurrent-pairs-complete',
    ],
    'gives a different value each time it is read': [
      altered('lamport = 0;', 'get lamport(): any { return this.reads++; }\n  set lamport(_: any) {}\n  reads = 0;'),
      'stamp-is-clock-after-event',
    ],
  };
  test.each(Object.entries(violations))('a program that %s breaks the expected rules', (_, [source, ...rules]) => {
    expect(violated(withoutSimulate(source))).toEqual(expect.arrayContaining(rules));
  });
});

describe('odd habits', () => {
  const drawKind = 'const kind = choices[pick(choices.length)];';
  const habits: Record<string, string> = {
    'rarely sends': altered(drawKind, `const kind = random() < 0.8 ? 'local' : choices[pick(choices.length)];`),
    'favours another kind at each end of a run': altered(
      drawKind,
      `const kind = random() < 0.5 ? choices.at(tick < ticks / 2 ? 0 : -1)! : choices[pick(choices.length)];`,
    ),
    'favours processes with queued messages': altered(
      'const process = pick(processes);',
      `const waiting = queues.flatMap((queue, to) => queue.map(() => to));
       const process = waiting.length > 0 && random() < 0.5 ? waiting[pick(waiting.length)] : pick(processes);`,
    ),
    'nearly always sends to its neighbour': altered(
      'process + 1 + pick(processes - 1)',
      'process + 1 + (random() < 0.8 ? 0 : pick(processes - 1))',
    ),
    'nearly always receives if it can': altered(
      drawKind,
      `const kind = random() < 0.9 ? choices.at(-1)! : choices[pick(choices.length)];`,
    ),
    'draws from all possible actions at once': altered(
      drawKind,
      `const actions = ['local', ...Array(processes - 1).fill('send'), ...queues[process].map(() => 'receive')];
       const kind = actions[pick(actions.length)];`,
    ),
    ...Object.fromEntries(
      [3, 9].map((delay) => [
        `delays every message by ${delay} ticks`,
        altered(
          'queues[to].push({ id: nextId, message });',
          `late.push({ due: tick + ${delay}, to, letter: { id: nextId, message } });`,
        )
          .replace('let nextId = 0;', '$& const late: any[] = [];')
          .replace(
            'const process = pick(',
            'for (const { due, to, letter } of late) if (due === tick) queues[to].push(letter);\n$&',
          ),
      ]),
    ),
    'has ever more local events': altered(
      drawKind,
      `const kind = random() < (0.8 * tick) / ticks ? 'local' : choices[pick(choices.length)];`,
    ),
    'often lets the same process act again': altered(
      'const process = pick(processes);',
      'const process = tick > 0 && random() < 0.5 ? trace[tick - 1].process : pick(processes);',
    ),
    'often replies to the last sender': altered(
      'const to = (process',
      'const to = (random() < 0.5 ? lastSender[process] : undefined) ?? (process',
    )
      .replace('let nextId = 0;', '$& const lastSender: number[] = [];')
      .replace('length), 1)[0];', '$& lastSender[process] = message.from;'),
    'often receives several messages in a row': altered(
      'const process = pick(processes);',
      `const last = trace[tick - 1];
       const goesOn = last?.kind === 'receive' && queues[last.process].length > 0 && random() < 0.5;
       const process = goesOn ? last.process : pick(processes);`,
    ).replace('const kind = choices[', "const kind = goesOn ? 'receive' : choices["),
    'pauses its sends while eight messages are queued': altered(
      'if (processes > 1) choices',
      'if (processes > 1 && queues.flat().length < 8) choices',
    ),
    'has room for only the forty events that the prompt allows': altered(
      'const n = trace.length;',
      'const n = Math.min(trace.length, 40);',
    ).replace('for (let i = 0; i < trace.length; i++) {', 'for (let i = 0; i < trace.length && i < 40; i++) {'),
  };
  const typical = [
    'rarely sends',
    'favours another kind at each end of a run',
    'delays every message by 9 ticks',
    'often replies to the last sender',
    'has room for only the forty events that the prompt allows',
  ];
  test.each(sample(Object.entries(habits), typical, ([habit]) => habit))(
    'a correct program passes if it %s',
    (_, source) => {
      expect(judge(source, { schedules: 150 })).toMatchObject({ kind: 'explored', violations: [] });
    },
  );
});

describe('the sentence', () => {
  const sentenceOf = (source: string) => {
    const result = judge(source, { schedules: 150 });
    return result.kind === 'explored' ? result.violations[0]?.message : result.error;
  };

  test.each([
    ['chance-picks-the-message', /^Your code probably calls Math\.random/],
    ['numbers-go-on-after-a-run', /^The module probably keeps state from an earlier call/],
    ['zeros-of-the-first-call', /^The module probably keeps state from an earlier call, which had processes = \d/],
    ['one-message-in-flight', /no queue ever held two messages/],
    ['delivers-everything-at-the-end', /at tick 15 was never a local one while a message was in flight/],
    ['receivers-take-turns', /arrived at process \d, if at all, so the receiver is not left to chance/],
    ['replies-to-the-last-sender', /next after hearing from process (\d) arrived at process \1, .* Draw it afresh/],
    ['keeps-one-partner-per-run', /next after sending to process (\d) arrived at process \1, .* Draw it afresh/],
    ['empties-its-queue-in-one-go', /at tick 3 was a second receive in a row\. .* one message, not the whole queue/],
    ['winds-down-by-receiving', /at tick 45 was never .* and the same goes for every tick up to 49/],
    ['delivers-everything-after-a-long-run', /at tick 399 was a receive, .* an ending must not empty the queues/],
    ['takes-turns', /none of process 0’s \d+ events came right before another of its own/],
    ['flushes-every-hundred-ticks', /at tick 100 was never .* every tick up to 107\. That does happen at other ticks/],
    ['short-runs-stay-local', /runs of 3 ticks .* never a send .* does happen in runs of another length/],
    ['settles-on-one-receiver', /at tick 10\d was a send\. .* in that stretch of 25 ticks arrived at process \d/],
  ])('the verdict on %s names the mistake', async (name, words) => {
    expect(sentenceOf((await mutantOf('logical-clocks', name)).source)).toMatch(words);
  });

  test.each([
    [
      'verify-skips-a-zero-vector',
      /The pair \(0, 1\) is missing: the .* at tick 0 happened before the .* at tick 1.* is not less than \[0[,0]*\] \(corrupted from \[/,
    ],
    [
      'verify-skips-a-zero-vector',
      /corrupted 1 stamp on purpose\. verify\(\) returned no pairs, but the judge expected the pair \(0, 1\)/,
    ],
    [
      'verify-wants-lost-messages',
      /corrupted nothing\. verify\(\) returned the pair \(0, 0\), but the judge expected no pairs/,
    ],
  ])('the verdict on %s names the wrong pair', async (name, words) => {
    expect(sentenceOf(withoutSimulate((await mutantOf('logical-clocks', name)).source))).toMatch(words);
  });

  test('the verdict blames leftover state if only a later call throws', () => {
    const source = altered('const queues: { id: number; message: Message }[][] = [];', '')
      .replace('queues.push([]);', 'if (isFirst) queues.push([]); else queues[id].length = 0;')
      .replace('const nodes:', 'const isFirst = queues.length === 0; const nodes:');
    expect(sentenceOf(`const queues: any[] = [];\n${source}`)).toMatch(
      /^The module probably keeps state .* later call threw “TypeError/,
    );
  });

  test('the verdict suggests that a later event changed a vector already in the trace', () => {
    const source = altered('vector: message.vector.slice() }', 'vector: message.vector }').replace(
      'trace.push({ process, kind, message: id,',
      'message.vector[process] = nodes[process].vector[process];\n$&',
    );
    expect(sentenceOf(source)).toMatch(/a later event changed the vector’s array\.$/);
  });
});

describe('crashes', () => {
  test('a crash shows the smallest execution that leads to it', () => {
    const source = altered(
      'receive(message: Message): Stamp {',
      'receive(message: Message): Stamp {\n    if (message.lamport < this.lamport) throw new Error("old news");',
    );
    const result = judge(source);
    if (result.kind !== 'crashed') throw new Error('explored');
    expect(result.error).toBe('Error: old news');
    const { trace, violatedAt } = result.counterexample!;
    expect(trace.events.map(({ kind }) => kind).sort()).toEqual(['local', 'local', 'receive', 'send']);
    expect(violatedAt).toBe(trace.events.length - 1);
  });

  test('a crash shows the whole execution if a returned stamp throws when it is reread', () => {
    const result = judge(
      altered(
        'return { lamport: this.lamport, vector: this.vector.slice() };',
        'let reads = 0; const { lamport } = this;\n    return { get lamport() { if (reads++ > 0) throw new Error("gone"); return lamport; }, vector: this.vector.slice() };',
      ),
    );
    expect(result).toMatchObject({ kind: 'crashed', counterexample: { trace: { nodes: 1 }, violatedAt: 0 } });
    if (result.kind === 'crashed')
      expect(result.counterexample!.trace.events.map(({ kind, node }) => [kind, node])).toEqual([['local', 0]]);
  });

  test('a crash in a constructor shows the creation of the process', () => {
    const result = judge(altered('this.vector = new Array(processCount).fill(0);', 'throw new Error("no");'));
    expect(result).toMatchObject({
      kind: 'crashed',
      counterexample: { trace: { nodes: 1, events: [{ kind: 'start' }] } },
    });
  });
});

const inOrderWithin = (all: readonly number[], some: readonly number[]) =>
  all.reduce((found, item) => (item === some[found] ? found + 1 : found), 0) === some.length;

/** Mutants that fail only in long traces: after event 31 or 255, many late messages, or an entry or index of 10. */
const eventsNeeded: Record<string, number> = {
  'late-sender-no-longer-merged.ts': 24,
  'late-sender-no-longer-raises-lamport.ts': 65,
  'verify-in-thirty-two-bits.ts': 33,
  'entries-compared-as-text.js': 13,
  'vector-of-bytes.ts': 256,
  // Fewer events have no more than a hundred pairs.
  'verify-stops-at-a-hundred.ts': 15,
  // A scripted stretch or ending shows only where it starts.
  'delivers-everything-at-the-end.ts': 16,
  'last-tick-goes-to-a-receiver.ts': 16,
  'receives-last-if-it-can.ts': 16,
  'sends-nothing-at-the-end.ts': 16,
  'delivers-everything-after-a-long-run.ts': 400,
  'pair-delivers-everything-after-a-long-run.ts': 400,
  'flushes-every-hundred-ticks.ts': 101,
  'runs-out-of-messages.ts': 91,
  'settles-on-one-receiver.ts': 101,
  'delivers-most-at-the-end.ts': 50,
  'winds-down-by-receiving.ts': 46,
  'room-for-1500-counters.ts': 300,
  // Numbers must run out first, or a queue must fill and empty.
  'numbers-wrap-at-a-byte.ts': 263,
  'many-draws-hide-wrapped-numbers.ts': 257,
  'hundred-numbers-per-sender.ts': 240,
  'full-queue-drops-the-oldest.ts': 28,
  'full-queue-drops-the-newest.ts': 74,
  'many-draws-hide-a-full-queue.ts': 108,
};

describe('mutants', async () => {
  const mutants = sampleOf(await mutantsOf('logical-clocks'));

  test.each(mutants)('$file gets a short counterexample whose sentence cites its causes', (mutant) => {
    const { file, source, killedBy: named } = mutant;
    const result = judge(source, { schedules: byDepth(150, 400) });
    if (result.kind !== 'explored') throw new Error(result.error);
    expect(result.violations[0]?.invariant).toBe(named);
    expect(result.violations.length).toBeLessThanOrEqual(5);
    for (const { message, counterexample, lead } of result.violations) {
      const { causes, trace, violatedAt, shrunkFrom } = counterexample;
      expect(message).toMatch(/^[A-Zcsv0-9].*\.$/s);
      // The page puts a numbered mark after each cited event, and no other number may crowd it.
      for (const end of counterexample.cited ?? []) expect(message.slice(end)).not.toMatch(/^ (with |Lamport )*[\d[]/);
      expect(message).not.toMatch(/undefined(?!, not)|NaN(?!, not)|\[object|directed|scenario|mutant|tamper/);
      expect(Math.max(...causes)).toBe(violatedAt);
      for (const cause of causes) expect(trace.events[cause]).toBeDefined();
      // A message mentions events in the order of its causes. It describes events that have no tick in other words.
      const mentioned = [...message.matchAll(/(?:at tick|event) (\d+)/g)].map(([, event]) => Number(event));
      expect(inOrderWithin(causes, mentioned)).toBe(true);
      if (lead) expect(trace.events.length).toBeLessThanOrEqual(eventsNeeded[file] ?? 12);
      expect(shrunkFrom).toBeGreaterThanOrEqual(trace.events.length);
    }
  });
});

describe('Run', () => {
  test('Run shows the trace and its concurrent pairs, and judges nothing', () => {
    const report = run(solution);
    if (report.kind !== 'ran') throw new Error(report.error);
    expect(report.complaints).toEqual([]);
    expect(report.trace.nodes).toBe(3);
    expect(report.trace.events).toHaveLength(50);
    expect(report.pairs!.length).toBeGreaterThan(100);
    expect(report.trace.events.every(({ ledger }) => ledger === undefined)).toBe(true);
    expect(run(solution)).toEqual(report);
  });

  test('Run shows the trace even if concurrentPairs throws', () => {
    const report = run(
      withExport('concurrentPairs', 'export function concurrentPairs() { throw new Error("later"); }'),
    );
    expect(report).toMatchObject({ kind: 'ran', complaints: ['concurrentPairs() threw: Error: later'] });
  });

  test('Run shows what can be read of a trace and says what cannot', () => {
    const report = run(
      withExport(
        'simulate',
        'export const simulate = () => [{ process: 0, kind: "local", lamport: 1, vector: [1, 0, 0] }, { process: 3 }];',
      ),
    );
    if (report.kind !== 'ran') throw new Error(report.error);
    expect(report.trace.events).toHaveLength(1);
    expect(report.complaints).toEqual([
      'Event 1 cannot be read: `process` is 3, and the last process is 2.',
      'The trace has 2 events, but 50 ticks were requested.',
    ]);
  });

  test('Run reports a crash if simulate throws', () => {
    const report = run(withExport('simulate', 'export function simulate() { throw new Error("boom"); }'));
    expect(report).toMatchObject({ kind: 'crashed', error: 'Error: boom' });
  });
});
