// @slow
/** Judges Go in the real sandbox: what only the facade and the driver can get wrong. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { givenSignatures } from '#content/testing/given-code.ts';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { byDepth, sample } from '#contract/testing/depth.ts';
import { type Verdict, violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { type Habit, habits } from './testing/habits.ts';

const textOf = (path: string) => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');
const starter = textOf('starter.go');
const solution = textOf('solutions/structs-and-slices.go');
const upTo = (text: string, end: string) => text.slice(0, text.indexOf(end));
const from = (text: string, start: string) => text.slice(text.indexOf(start));
const lineOf = (text: string, part: string) => upTo(text, part).split('\n').length;

const process = upTo(solution, '// A letter');
/** The solution up to a function, and the starter from there on. */
const writtenUpTo = (name: string) => upTo(solution, `func ${name}`) + from(starter, `func ${name}`);
const importing = (paths: string[], source: string) =>
  source.replace('"slices"', ['slices', ...paths].map((path) => `"${path}"`).join('; '));

/** A function that the habit declares too stays in the file, as `replacedVerify` or the like. */
const solutionWith = ({ imports = [], code }: Habit): string =>
  importing(imports, solution).replace(/^func ([A-Z]\w+)/gm, (head, name: string) =>
    code.includes(`${head}(`) ? `func replaced${name}` : head,
  ) + code;

const request = (source: string) => ({ kata: 'logical-clocks', language: 'go', source, seed: 1 }) as const;
const grade = (source: string) => judge.grade({ ...request(source), schedules: 150 });
const part = (source: string) => ({ ...request(source), part: 'process', schedules: 40 });
const run = (source: string) => judge.run(request(source));

const outcomesOf = (result: object) =>
  (result as { stages?: { outcome: string }[] }).stages?.map(({ outcome }) => outcome).join(' ');
const said = (verdict: Verdict): string =>
  verdict.kind === 'crashed' ? verdict.error : (violationsOf(verdict)[0]?.message ?? verdict.kind);

const tick = 'p.now.Lamport++';
const merge = 'p.now.Lamport = max(p.now.Lamport, m.Lamport)';
const timeout = 120_000;

describe('stages @go', { timeout }, () => {
  test('bare signatures count as not started', async () => {
    const error = '`Process` is not started.';
    expect(await judge.grade(part(givenSignatures('logical-clocks', 'go')))).toMatchObject({
      kind: 'crashed',
      unfinished: true,
      error,
    });
  });

  test('the verdict names a method that is still a bare signature as not started @full', async () => {
    const verdict = await judge.grade(part(applied([[merge, 'panic("Receive is not written yet")']], process)));
    expect(verdict).toMatchObject({ unfinished: true, error: '`Process.Receive` is not started.' });
  });

  const outcomes: Record<string, string> = {
    Simulate: 'held not-started not-started not-started',
    ConcurrentPairs: 'held held not-started not-started',
    Verify: 'held held held not-started',
  };
  test.each(sample(Object.keys(outcomes), []))(
    'the stages before %s get credit while it is unwritten',
    async (name) => {
      expect(outcomesOf(await grade(writtenUpTo(name)))).toBe(outcomes[name]);
    },
  );
});

describe('Run @go', { timeout }, () => {
  test('Run drives a Process itself until Simulate is written, and shows what it prints', async () => {
    const source = applied([[merge, ['fmt.Println("got", m.From)', merge]]], writtenUpTo('Simulate'));
    const report = await run(importing(['fmt'], source));
    if (report.kind !== 'ran') throw new Error(report.kind);
    expect([report.complaints, report.trace.events.length]).toEqual([[], 50]);
    expect(report.console.match(/got \d/g)).toHaveLength(
      report.trace.events.filter(({ kind }) => kind === 'receive').length,
    );
  });

  test('Run draws the same trace and pairs for Go as for TypeScript @full', async () => {
    const twin = await judge.run({ ...request(textOf('solutions/class-and-loops.ts')), language: 'typescript' });
    if (twin.kind !== 'ran') throw new Error(twin.kind);
    expect(await run(solution)).toMatchObject({ trace: { events: twin.trace.events }, pairs: twin.pairs });
  });
});

describe('a right program @go', { timeout }, () => {
  test.each(sample(Object.keys(habits), ['leaves a goroutine with a roomy channel behind for every process']))(
    'a right program passes if it %s',
    async (name) => {
      const verdict = await judge.grade({ ...request(solutionWith(habits[name]!)), schedules: byDepth(150, 1000) });
      expect(said(verdict)).toBe('passed');
    },
  );
});

describe('a wrong program @go', { timeout }, () => {
  /** The replacement must keep to one line, which the verdict must name. */
  const crashes: Record<string, [edit: readonly [string, string], error: RegExp, imports?: string[]]> = {
    'indexes past the end of a vector': [
      ['p.now.Vector[p.id]++', 'p.now.Vector[p.id+1]++'],
      /index out of range \[\d\] with length \d/,
    ],
    'writes to a nil map': [
      ['reached := map[int]bool{a.Process: true}', 'var reached map[int]bool; reached[a.Process] = true'],
      /assignment to entry in nil map/,
    ],
    'divides by the number of other processes': [
      ['id := pick(processes)', 'id := pick(processes) + 0/(processes-1)'],
      /integer divide by zero/,
    ],
    'sends on a channel that nobody reads': [['sent++', 'make(chan int) <- sent'], /Simulate is blocked \(chan send\)/],
    'sleeps between ticks': [['sent++', 'time.Sleep(time.Millisecond)'], /Simulate is blocked \(sleep\)/, ['time']],
    'recurses without end': [
      ['func less(a, b []int) bool {', 'func less(a, b []int) bool { less(b, a)'],
      /stack overflow/,
    ],
    'panics in a goroutine': [[tick, 'go func() { panic("oh") }()'], /panic: oh/],
    'calls the placeholder of another function': [
      [tick, 'panic("Verify is not written yet")'],
      /Verify is not written yet/,
    ],
  };
  test.each(sample(Object.keys(crashes), ['sends on a channel that nobody reads']))(
    'the verdict names the line on which a program %s',
    async (name) => {
      const [edit, error, imports = []] = crashes[name]!;
      const verdict = await grade(importing(imports, applied([edit], solution)));
      expect(said(verdict)).toMatch(error);
      expect(verdict).toMatchObject({ kind: 'crashed', line: lineOf(solution, edit[0]) });
      expect(verdict).not.toHaveProperty('unfinished');
    },
  );

  const faults = 'return faults';
  const variables = 'var (total int; first func() float64; earlier []clocks.Event)';
  const wrong: Record<string, [edit: Edit, sentence: RegExp]> = {
    'returns no process': [[upTo(from(solution, '&process{'), '\n'), 'nil'], /NewProcess returned nil/],
    'counts beyond what the judge can read': [[tick, 'p.now.Lamport += 1 << 60'], /`Lamport` is \d+, not a/],
    'keeps random for its next call': [
      ['sent := 0', 'sent := 0; if first == nil { first = random }; first()'],
      /the later call stopped with .*random was called after Simulate had returned/,
    ],
    'makes up a kind of event': [
      ['kinds := []clocks.Kind{clocks.Local}', 'kinds := []clocks.Kind{7}'],
      /`Kind` must be clocks\.Local, clocks\.Send or clocks\.Receive/,
    ],
    'keeps the slice of a received message, and writes to it later': [
      [merge, [merge, 'defer func() { copy(m.Vector, p.now.Vector); p.now.Vector = m.Vector }()']],
      /the receiver modified it/,
    ],
    'writes to a vector of the trace': [
      [faults, ['for _, event := range trace { event.Vector[0]++ }', faults]],
      /Verify\(\) modified the trace/,
    ],
    'clears the trace of an earlier call': [
      [faults, ['clear(earlier)', 'earlier = trace', faults]],
      /Verify\(\) modified the trace/,
    ],
    'numbers its messages in a package-level variable, and leaves a goroutine behind': [
      ['sent := 0', 'sent := total; defer func() { total = sent }(); go func() { select {} }()'],
      /^A package-level variable probably keeps state from an earlier call/,
    ],
  };
  test.each(sample(Object.keys(wrong), []))('the verdict names the mistake of a program that %s', async (name) => {
    const [edit, sentence] = wrong[name]!;
    expect(said(await grade(applied([edit], solution) + variables))).toMatch(sentence);
  });

  test('a wrong program fails the part if its processes share a package-level variable @full', async () => {
    const source = `${process.replaceAll('p.now', 'now')}var now clocks.Stamp`;
    const shared = applied(
      [['return &process{', 'now = clocks.Stamp{Vector: make([]int, processes)}; return &process{']],
      source,
    );
    expect(said(await judge.grade(part(shared)))).toMatch(
      /^These processes run in one program.* package-level variable\.$/,
    );
  });
});
