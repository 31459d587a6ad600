// @slow
/** The judge's records are not a program's memory, and have a budget of their own. */
import { afterAll, describe, expect, test } from 'vitest';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import type { Language } from '#contract/language/languages.ts';
import { sample } from '#contract/testing/depth.ts';
import { judgeWith } from '#grader/sandbox/testing/shared-judge.ts';
import { described } from './suite/testing/toy.ts';

const description = described({
  slug: 'memory',
  nodes: { min: 1, max: 1 },
  operations: { get: { reply: 'integer' } },
  outputs: {},
  faults: ['restarts'],
  settleMs: 10_000,
});
const suite = `
import { defineSuite } from 'quorum-dojo/kit';

export default defineSuite({
  request: () => ({ operation: 'get' }),
  finalRequest: { operation: 'get' },
  eventually: { fine: ({ finalRequests }) => finalRequests.some(({ reply }) => reply?.value !== 0) && 'It is not 0.' },
});`;

const judgeWithin = (memoryMib: number, recordsMib: number) =>
  judgeWith({
    katas: [judgedFolder(description, suite)],
    limits: { memoryMib, recordsMib, cpuMs: 30_000 },
  });
/** Python, Go and a program that sends its whole log need the large one. */
const judges = { small: judgeWithin(96, 128), large: judgeWithin(192, 64), fewRecords: judgeWithin(96, 16) };
afterAll(() => Promise.all(Object.values(judges).map((judge) => judge.close())));

const request = (language: Language, source: string) => ({
  kata: 'memory',
  language,
  source,
  seed: 1,
});
const overBudget = (mib: number) => ({
  kind: 'exhausted',
  resource: 'output',
  limit: mib * 1_024,
  records: true,
});
const brokeItsRule = {
  kind: 'failed',
  violations: [{ invariant: 'fine', message: expect.stringContaining('not 0') }],
};

describe('JavaScript', () => {
  const node = ({ start = '', receive = '', answer = 0 }) => `
    const entries = (count) => Array.from({ length: count }, (_, index) => ({ index, key: 'a' }));
    const mebibytes = (count) => Array.from({ length: count }, () => new Array(2 ** 17).fill(0));
    export class Node {
      constructor(env) { this.env = env; ${start} }
      get(request) { this.env.reply(request, ${answer}); }
      receive(from, message) { const { env } = this; ${receive} }
    }`;
  const grade = (source: string, judge = judges.small) =>
    judge.grade({ ...request('javascript', source), schedules: 1 });

  test('a wrong program that sends and saves its whole log gets its rule’s verdict, and nothing stops early @full', async () => {
    const receive = 'env.disk.save(message); if (message.length < 3_000) env.send(from, entries(message.length + 4));';
    const verdict = await grade(node({ start: 'env.send(env.id, []);', receive, answer: 1 }), judges.large);
    expect(verdict).toMatchObject(brokeItsRule);
    expect(verdict).not.toHaveProperty('remarks');
  });

  test('a wrong program with 130,000 events in one execution gets its rule’s verdict @full', async () => {
    const start = 'for (let one = 0; one < 200; one++) env.send(env.id, 0);';
    const verdict = await grade(
      node({
        start,
        receive: 'if (message < 650) env.send(from, message + 1);',
        answer: 1,
      }),
    );
    expect(verdict).toMatchObject(brokeItsRule);
    expect(verdict).not.toHaveProperty('remarks');
  });

  test.each([
    ['fired', 'env.setTimer(1, () => held.length);'],
    ['cleared', 'env.clearTimer(env.setTimer(60_000, () => held.length));'],
  ])('a %s timer no longer holds the memory of its callback', async (_, timer) => {
    const receive = `const held = mebibytes(1); ${timer} if (message < 300) env.send(from, message + 1);`;
    expect(await grade(node({ start: 'env.send(env.id, 0);', receive }))).toMatchObject({ kind: 'passed' });
  });

  test('messages on their way take nothing from the program’s memory, and arrive whole', async () => {
    const start = `this.own = mebibytes(50);
      for (let one = 0; one < 400; one++) env.send(env.id, { one, 7: [undefined], text: String(one).padEnd(200_000) });`;
    const receive = `const { one, text } = message;
      if (text !== String(one).padEnd(200_000) || message[7][0] !== null) throw new Error('It has changed');`;
    expect(await grade(node({ start, receive }))).toMatchObject({
      kind: 'passed',
    });
  });

  // Old keys are garbage that fills the whole heap, so the process needs its margin even beside a small budget.
  test('a wrong program whose data is in its keys gets its rule’s verdict @full', async () => {
    const receive = `const hops = Object.values(message)[0];
      if (hops < 450) env.send(from, { [String(hops).padEnd(9_000)]: hops + 1, ...wide(hops) });`;
    const source = `${node({ start: 'env.send(env.id, { a: 0 });', receive, answer: 1 })}
      const wide = (hops) => Object.fromEntries(entries(25).map(({ index }) => [(hops + '.' + index).padEnd(9_000), 0]));`;
    const verdict = await grade(source, judges.fewRecords);
    expect(verdict).toMatchObject(brokeItsRule);
    expect(verdict).not.toHaveProperty('remarks');
  });

  test.each([
    [800, { kind: 'passed' }],
    [3_000, overBudget(128)],
  ])('dead timers are records too, at %i per event', async (timers, expected) => {
    const receive = `for (let one = 0; one < ${timers}; one++) env.clearTimer(env.setTimer(60_000, entries));
      env.send(from, 0);`;
    expect(await grade(node({ start: 'env.send(env.id, 0);', receive }))).toMatchObject(expected);
  });

  test('a solution’s measured memory says how large its records are', async () => {
    const source = node({
      start: 'for (let one = 0; one < 500; one++) env.send(env.id, String(one).padEnd(200_000));',
    });
    const memory = await judges.small.measureMemory({ ...request('javascript', source), schedules: 1 });
    expect(memory).toMatchObject({ limitMib: 96, records: { peakMib: expect.closeTo(92, -1), limitMib: 128 } });
  });

  test('a string that is sent often counts once, as it always has', async () => {
    const start = `const text = 'x'.repeat(9_000); for (let one = 0; one < 20_000; one++) env.send(env.id, text);`;
    expect(await grade(node({ start }))).toMatchObject({ kind: 'passed' });
  });

  const records = [
    ['no records', ''],
    ['small records', `for (let one = 0; one < 40; one++) env.send(env.id, String(one).padEnd(200_000));`],
    [
      'records of 30 MiB',
      `const text = 'x'.repeat(200_000); for (let one = 0; one < 160; one++) env.send(env.id, text);`,
    ],
  ];
  test.each(sample(records, ['small records'], ([name]) => name!))(
    'a program with %s still runs out of its own memory',
    async (_, sends) => {
      const verdict = await grade(node({ start: `${sends} this.own = mebibytes(220);` }));
      expect(verdict).toMatchObject({
        kind: 'exhausted',
        resource: 'memory',
        limit: 96,
      });
    },
  );

  const floods = [
    ['long strings', 'String(one).padEnd(200_000)'],
    ['wide strings', `String(one).padEnd(200_000, 'ж')`],
    ['objects', 'entries(2_000)'],
    ['numbers', 'one'],
  ];
  test.each(sample(floods, ['long strings', 'numbers'], ([name]) => name!))(
    'a flood of %s is told of the budget',
    async (_, message) => {
      const source = node({
        start: `for (let one = 0; ; one++) env.send(env.id, ${message});`,
      });
      expect(await grade(source)).toMatchObject(overBudget(128));
    },
  );

  test('a flood of timers within one event is told of the budget', async () => {
    const source = node({ start: 'for (;;) env.clearTimer(env.setTimer(1, entries));' });
    expect(await grade(source)).toMatchObject(overBudget(128));
  });

  test('a run is told of the budget too', async () => {
    const source = node({ start: 'for (;;) env.send(env.id, 0);' });
    expect(await judges.small.run(request('javascript', source))).toMatchObject(overBudget(128));
  });

  test('a broken rule stands although a later execution exceeds the budget', async () => {
    const source = node({
      start: 'while (env.id !== 0) env.send(env.id, 0);',
      answer: 1,
    });
    const verdict = await judges.small.grade(request('javascript', source));
    const remarks = [
      {
        message: expect.stringContaining('outgrew the judge’s 128 MiB in a later execution'),
      },
    ];
    expect(verdict).toMatchObject({ ...brokeItsRule, remarks });
  });
});

const hosted = {
  python: (start: string, receive: string) => `class Node:
    def __init__(self, env):
        self.env = env
        ${start}

    def get(self, request):
        self.env.reply(request, 1)

    def receive(self, sender, message):
        env = self.env
        ${receive}
`,
  go: (start: string, receive: string) => `package solution
import ("strings"; memory "dojo/memorykata")
type Node struct{ env memory.Env }
type letter struct { hops int; text string }
var text = strings.Repeat("x", 200_000)
func NewNode(env memory.Env) memory.Node { ${start}; return &Node{env} }
func (n *Node) Get(request int) { n.env.Reply(request, 1) }
func (n *Node) Receive(from int, message any) { ${receive} }`,
};

describe.each([
  {
    title: 'Python',
    language: 'python' as const,
    wholeLog: hosted.python(
      'env.send(env.id, [0, "x" * 200_000])',
      'env.disk.save(message)\n        if message[0] < 400: env.send(sender, [message[0] + 1, message[1]])',
    ),
    burst: hosted.python('for one in range(32): env.send(env.id, [one, "x" * 200_000])', 'pass'),
    flood: hosted.python('for one in range(10**6): env.send(env.id, [one, "x" * 200_000])', ''),
  },
  {
    title: 'Go @go',
    language: 'go' as const,
    wholeLog: hosted.go(
      'env.Send(env.ID(), letter{0, text})',
      'got := message.(letter); n.env.Save(got); if got.hops < 400 { n.env.Send(from, letter{got.hops + 1, text}) }',
    ),
    burst: hosted.go('for one := range 32 { env.Send(env.ID(), letter{one, text}) }', ''),
    flood: hosted.go('for one := 0; one >= 0; one++ { env.Send(env.ID(), letter{one, text}) }', ''),
  },
])('$title', ({ language, wholeLog, burst, flood }) => {
  const grade = (source: string) => judges.large.grade({ ...request(language, source), schedules: 1 });

  // Go encodes all that data in each of 16 executions, which takes two minutes on a busy machine.
  test('a wrong program that sends and saves 160 MB in all gets its rule’s verdict @full', async () => {
    expect(await grade(wholeLog)).toMatchObject(brokeItsRule);
  });

  test(`one event may send a long message 32 times${language === 'go' ? ' @full' : ''}`, async () => {
    expect(await grade(burst)).toMatchObject(brokeItsRule);
  });

  test('a flood is told of the budget', async () => {
    expect(await grade(flood)).toMatchObject(overBudget(64));
  });
});
