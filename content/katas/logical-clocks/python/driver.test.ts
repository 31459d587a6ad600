// @slow
/** Judges Python in the real sandbox: what only the facade and the driver can get wrong. */
import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { givenSignatures } from '#content/testing/given-code.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { sample } from '#contract/testing/depth.ts';
import { type Verdict, violationsOf } from '#contract/verdict/verdict.ts';
import { createJudge } from '#grader/judge.ts';

const kata = 'logical-clocks';
const katas = suiteFiles().filter(({ slug }) => slug === kata);
const judge = createJudge({ katas, children: 1, limits: { isolatedReplays: 1 } });
afterAll(() => judge.close());

const textOf = (path: string) => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');
const starter = textOf('starter.py');
const signatures = givenSignatures('logical-clocks', 'python');
const solution = textOf('solutions/lists-and-sets.py');
const upTo = (text: string, end: string) => text.slice(0, text.indexOf(end));
const from = (text: string, start: string) => text.slice(text.indexOf(start));
const process = upTo(solution, 'def simulate');
/** The solution up to a function, and the starter from there on. */
const writtenUpTo = (name: string) => upTo(solution, `def ${name}`) + from(starter, `def ${name}`);
const changed = (...edits: Edit[]) => applied(edits, solution);

const request = (source: string) => ({ kata, language: 'python', source, seed: 1 }) as const;
const grade = (source: string) => judge.grade({ ...request(source), schedules: 150 });
const part = (source: string) => ({ ...request(source), part: 'process', schedules: 40 });
const gradeProcess = (...edits: Edit[]) => judge.grade(part(applied(edits, process)));
const run = (source: string) => judge.run(request(source));

const outcomesOf = (result: object) =>
  (result as { stages?: { outcome: string }[] }).stages?.map(({ outcome }) => outcome).join(' ');
const said = (verdict: Verdict): string =>
  verdict.kind === 'crashed' ? verdict.error : (violationsOf(verdict)[0]?.message ?? verdict.kind);

const stamp = 'return Stamp(self.lamport, self.vector.copy())';
const received = 'return self._tick(message.lamport)';
const zeros = 'self.vector = [0] * process_count';
const timeout = 120_000;

describe('stages', { timeout }, () => {
  test('bare signatures count as not started', async () => {
    const error = '`Process` is not started.';
    expect(await judge.grade(part(signatures))).toMatchObject({ kind: 'crashed', unfinished: true, error });
  });

  test('the verdict names a method that is still a bare signature as not started', async () => {
    const verdict = await gradeProcess(['return self._tick(0)', 'raise NotImplementedError']);
    expect(verdict).toMatchObject({ unfinished: true, error: '`Process.local_event` is not started.' });
  });

  test('a method that calls an unwritten function crashes, and the verdict names the line', async () => {
    const verdict = await gradeProcess([stamp, 'raise NotImplementedError']);
    const line = upTo(process, stamp).split('\n').length;
    expect(verdict).toMatchObject({ kind: 'crashed', line });
    expect(verdict).not.toHaveProperty('unfinished');
  });

  test('a right Process gets credit before anything else is written', async () => {
    expect(outcomesOf(await grade(writtenUpTo('simulate')))).toBe('held not-started not-started not-started');
  });
});

describe('Run', { timeout }, () => {
  test('Run drives a Process itself until simulate is written, and shows what it prints', async () => {
    const report = await run(
      applied([[received, ['print("got", message.sender)', received]]], writtenUpTo('simulate')),
    );
    if (report.kind !== 'ran') throw new Error(report.kind);
    expect([report.complaints, report.trace.events.length]).toEqual([[], 50]);
    expect(report.console.match(/got \d/g)).toHaveLength(
      report.trace.events.filter(({ kind }) => kind === 'receive').length,
    );
  });

  test('Run draws the same trace and pairs for Python as for TypeScript', async () => {
    const twin = await judge.run({ ...request(textOf('solutions/class-and-loops.ts')), language: 'typescript' });
    if (twin.kind !== 'ran') throw new Error(twin.kind);
    expect(await run(solution)).toMatchObject({ trace: { events: twin.trace.events }, pairs: twin.pairs });
  });

  const pick = 'int(random() * count)';
  const lazy = `class Lazy:
    def __init__(self, random):
        self.random = random

    @property
    def process(self):
        return self.random()
`;
  test.each([
    [
      'takes random for the module',
      changed([pick, 'random.randrange(count)']),
      /^AttributeError: In simulate, random is the function that it was given, not the module\./,
    ],
    [
      'draws after it has returned',
      changed(['return trace', 'return [Lazy(random)]']) + lazy,
      /^RuntimeError: random\(\) was called after simulate\(\) had returned/,
    ],
    [
      'draws from the random module',
      `from random import randrange\n${changed([pick, 'randrange(count)'])}`,
      /^RuntimeError: simulate drew from the random module\./,
    ],
    [
      'seeds a generator from random()',
      `from random import Random\n${changed([pick, 'int(Random(random()).random() * count)'])}`,
      /^RuntimeError: simulate drew from the random module\./,
    ],
    ['is async', changed(['def simulate', 'async def simulate']), /simulate\(\) returned a coroutine/],
  ])('Run explains a simulate that %s', async (_, source, error) => {
    expect(await run(source)).toMatchObject({ kind: 'crashed', error: expect.stringMatching(error) as string });
  });

  test('Run lets a subclass of Random draw from random()', async () => {
    const dice = `from random import Random

class Dice(Random):
    def __init__(self, source):
        super().__init__()
        self.source = source

    def random(self):
        return self.source()
`;
    const source = dice + changed([pick, 'Dice(random).randrange(count)']);
    expect(await run(source)).toMatchObject({ kind: 'ran' });
  });
});

describe('a Process', { timeout }, () => {
  const wrong: Record<string, [edits: Edit[], sentence: RegExp]> = {
    'modifies a message as it receives it': [
      [[received, ['message.sender = self.id', received]]],
      /the receiver modified it.* now carries something else\.$/,
    ],
    'modifies a message at a later event': [
      [
        [zeros, [zeros, 'self.last = Message(0, 0, 0, [])']],
        [received, ['self.last = message', received]],
        ['return self._tick(0)', ['self.last.lamport += 1', 'return self._tick(0)']],
      ],
      /the receiver modified it/,
    ],
    'returns one stamp again and again': [
      [
        [zeros, [zeros, 'self.stamp = Stamp(0, [])']],
        [stamp, ['self.stamp.lamport, self.stamp.vector = self.lamport, [*self.vector]', 'return self.stamp']],
      ],
      /returned a stamp .* the same object had changed/,
    ],
    'lacks a method': [[['def local_event', 'def localEvent']], /^Process has no local_event\(\) method$/],
    'lacks a clock': [[['self.lamport = 0', '']], /`lamport` is missing/],
    'counts in floats': [[['self.lamport = 0', 'self.lamport = 0.0']], /`lamport` is the float 0\.0/],
    'counts in bools': [[['[0] *', '[False] *']], /entry 0 of `vector` is False, not/],
    'returns a dict': [
      [['return self._tick(0)', 'return {"lamport": 1, "vector": [1]}']],
      /its answer is a dict, not the dataclass that the contract names\.$/,
    ],
    'sends a stamp': [
      [['return Message(self.id, receiver, stamp.lamport, stamp.vector)', 'return stamp']],
      /^After send\(\) .* its answer is a Stamp, not the dataclass/,
    ],
    'misspells a name inside a property': [
      [
        ['def local_event', ['@property', 'def vector(self):', '    return self.entries', 'def local_event']],
        [zeros, ''],
      ],
      /^AttributeError: 'Process' object has no attribute 'entries'/,
    ],
  };
  const quick = ['modifies a message as it receives it', 'modifies a message at a later event', 'lacks a method'];
  test.each(sample(Object.keys(wrong), [...quick, 'returns a dict']))(
    'the verdict names the mistake of a Process that %s',
    async (name) => {
      const [edits, sentence] = wrong[name]!;
      expect(said(await gradeProcess(...edits))).toMatch(sentence);
    },
  );

  test('a Process whose vector is a class attribute fails the part, and fails its replay too', async () => {
    const edits: Edit[] = [
      ['class Process:', ['class Process:', '    vector = []']],
      [zeros, 'self.vector[:] = [0] * process_count'],
    ];
    const [violation] = violationsOf(await gradeProcess(...edits));
    const { invariant, message, counterexample } = violation!;
    expect(message).toMatch(/^These processes come from one module/);
    const replay = { invariant, seed: counterexample.seed, schedule: counterexample.schedule };
    expect(said(await judge.grade({ ...part(applied(edits, process)), replay }))).toBe(message);
    expect(await judge.grade({ ...part(process), replay })).toMatchObject({ kind: 'passed' });
  });

  test('a Process may return a named tuple with a tuple in it, or a deep copy', async () => {
    const verdict = await gradeProcess(
      ['class Process:', ['from collections import namedtuple', 'from copy import deepcopy', 'class Process:']],
      ['return self._tick(0)', 'return namedtuple("Own", "lamport vector")(self._tick(0).lamport, tuple(self.vector))'],
      [
        'return Message(self.id, receiver, stamp.lamport, stamp.vector)',
        'return deepcopy(Message(self.id, receiver, self.lamport, self.vector))',
      ],
      [stamp, 'return deepcopy([Stamp(self.lamport, self.vector)])[0]'],
    );
    expect(said(verdict)).toBe('passed');
  });
});

describe('verify', { timeout }, () => {
  const alone = `${upTo(starter, 'def verify')}\n${from(solution, 'def less').replace('def concurrent_pairs', 'def unused')}
${from(starter, 'def pairs_where')}
earlier = []`;
  const wrong: Record<string, string[]> = {
    'changes an entry of a vector': ['for event in trace[-1:]:', '    event.vector[0] += 1'],
    'removes the last event': ['del trace[-1:]'],
    'repeats the events': ['trace += trace'],
    'empties the trace of an earlier call': ['for old in earlier:', '    old.clear()', 'earlier.append(trace)'],
  };
  test.each(sample(Object.keys(wrong), ['empties the trace of an earlier call']))(
    'verify fails if it %s',
    async (name) => {
      const verdict = await grade(
        applied([['return sorted(faults)', [...wrong[name]!, 'return sorted(faults)']]], alone),
      );
      expect(violationsOf(verdict).map(({ invariant }) => invariant)).toEqual(['trace-left-as-given']);
    },
  );
});

test('a program cannot read the contract’s docstrings', { timeout }, async () => {
  const verdict = await gradeProcess([zeros, 'raise ValueError(Stamp.__doc__)']);
  expect(said(verdict)).toContain('ValueError: Stamp');
});
