import { expect, test } from 'vitest';
import { earning, failedAt, failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import type { StageResult, Verdict } from '#contract/verdict/verdict.ts';
import { verdictText } from './verdict-text.ts';

test('a failure says how many stages earn a share, if that is more than hold', () => {
  const textOf = (earned: number) => verdictText(earning(earned, failedAt(1, ['order'])), { colours: false });
  expect(textOf(2)).toMatch(/1 of 3 stages holds.*Where partial credit applies, it counts 2 of 3 stages/s);
  expect(textOf(1)).not.toContain('partial credit');
});

const provenance = {
  kata: 'toy',
  suite: '0123456789ab',
  seed: 7,
  schedules: 1_000,
  events: 38_521,
  elapsedMs: 412.3,
  traceHash: '',
  coverage: {},
  invariants: 3,
};
const failed: Verdict = {
  ...provenance,
  kind: 'failed',
  violations: [
    {
      invariant: 'clock-goes-up',
      bonus: false,
      message: 'Process 1 received \u001b[31mm0 and its clock went back.',
      line: 12,
      counterexample: {
        seed: 7,
        schedule: [{ kind: 'send' }],
        violatedAt: 1,
        causes: [0, 1],
        shrunkFrom: 20,
        trace: {
          nodes: 2,
          events: [
            { at: 1, node: 0, kind: 'send', message: { id: 0, from: 0, to: 1 }, state: { lamport: 1 } },
            {
              at: 12,
              node: 1,
              kind: 'receive',
              message: { id: 0, from: 0, to: 1, type: 'Ping' },
              state: { lamport: 0 },
              ledger: { lamport: 2 },
            },
          ],
        },
      },
    },
  ],
};

test('a failure shows its line, message and events, without terminal control codes', () => {
  expect(verdictText(failed, { colours: false })).toBe(
    `○ Failed.

clock-goes-up at line 12
  Process 1 received ␛[31mm0 and its clock went back.

     at  node  event                state
  1   1  0     send m0 to 1         lamport 1
  2  12  1     receive Ping from 0  lamport 0; expected lamport 2

1,000 schedules, 38,521 events, 412 ms · seed 7 · suite 0123456789ab`,
  );
});

const linesOf = (verdict: Verdict): string[] => verdictText(verdict, { colours: false }).split('\n').filter(Boolean);

const staged = failedAt(1, ['other', 'cause', 'harm']);
staged.violations[2] = {
  ...staged.violations[2]!,
  message: 'Two led.',
  cause: {
    invariant: 'cause',
    headline: 'A vote counted twice',
    message: 'It came.',
    causes: [0],
    cited: [7],
    line: 9,
  },
  counterexample: { ...failed.violations[0]!.counterexample, causes: [1], cited: [7] },
};

test('a failure shows its stages, the last edit, and one mistake whose cause cites the same table', () => {
  const changes = [{ kind: 'gained', what: 'Calm' }] as const;
  expect(verdictText(staged, { colours: false, changes, more: 'Ask for more.' })).toBe(
    `◐ Not passed yet: 1 of 3 stages holds.

  ● Calm      held
  ○ Crashes   broken
  ◌ Restarts  to come

Now holds: Calm

Headline of harm (harm)
  Two led [1].

Cause: A vote counted twice (cause) at line 9
  It came [2].

     at  node  event                state
  2   1  0     send m0 to 1         lamport 1
  1  12  1     receive Ping from 0  lamport 0; expected lamport 2

Also broken, for later: other
Ask for more.

1,000 schedules, 9,000 events, 400 ms · seed 7 · suite 0123456789ab`,
  );
});

test.each([
  [{ all: true }, ['harm', 'other', 'cause']],
  [{ replay: { invariant: 'other' } }, ['other']],
  [{ replay: { invariant: 'mended' } }, ['harm']],
])('with %o, a failure prints the counterexamples of %o', (options, ids) => {
  expect(verdictText(staged, { colours: false, ...options }).match(/(?<=^Headline of )\w+/gm)).toEqual(ids);
});

const stages = (first: StageResult['outcome']): StageResult[] => [
  { id: 'handler', title: 'Handler', outcome: first },
  { id: 'table', title: 'Table', outcome: 'not-started' },
];

test.each([
  { ...failedWith([ruleThat('not-reached', 'a')], ['not-started']), unfinished: true },
  { ...provenance, kind: 'crashed', error: 'Table is not started.', unfinished: true },
] as const)('an unfinished verdict that is $kind shows its stages, and nothing in red', (unfinished) => {
  const verdict = { ...unfinished, stages: stages('held') };
  expect(linesOf(verdict).slice(0, -1)).toEqual([
    '◌ Unfinished: Table is not started.',
    '  ● Handler  held',
    '  ◌ Table    not started',
  ]);
  expect(verdictText(verdict, { colours: true })).not.toContain('\u001b[31m');
});

test('a real failure stays the headline while a stage is not started', () => {
  const verdict = { ...failedWith([ruleThat('broken', 'a')], ['a']), stages: stages('broken') };
  expect(linesOf(verdict).slice(0, 4)).toEqual([
    '○ Failed: no stage holds yet.',
    '  ○ Handler  broken',
    '  ◌ Table    not started',
    'Title of a (a)',
  ]);
});

test('a pass of one part says so', () => {
  const verdict = { ...passedWith([ruleThat('held', 'a')]), part: 'process' };
  expect(linesOf(verdict)[0]).toBe('● Passed: 1 rule held. This pass covers the clock rules only.');
});

test('a verdict has colours only on request', () => {
  expect(verdictText(failed, { colours: true })).toContain('\u001b[31m○ Failed\u001b[39m');
});

test.each([
  [
    { kind: 'exhausted', resource: 'time', limit: 5_000 },
    '○ Stopped: more than 5000 ms of CPU time. Check for an infinite loop.',
  ],
  [
    {
      kind: 'exhausted',
      resource: 'time',
      limit: 215_000,
      tooManyEvents: { ceiling: 2_000_000, per: 'verdict', timerMs: 1, line: 38 },
    },
    '○ Stopped: too many events. Your code caused more than 2,000,000 events. The 1 ms timer at line 38 caused the most. Tick less often, and clear timers that you replace.',
  ],
  [
    { kind: 'exhausted', resource: 'time', limit: 15_000 },
    '○ Stopped: more than 15000 ms of CPU time. Together, the executions took too long. Do less work in each event.',
  ],
  [
    { kind: 'exhausted', resource: 'output', limit: 262_144, records: true },
    '○ Stopped: too much to record. The judge has 256 MiB for an execution’s events, its timers and the messages that may still arrive. Your nodes needed more. Send fewer or shorter messages, such as only the entries that a peer lacks, or set fewer timers.',
  ],
  [{ kind: 'crashed', error: 'TypeError: no', line: 3 }, '○ Crashed at line 3: TypeError: no'],
  [{ kind: 'rejected', reason: 'syntax', message: 'No.', line: 1, column: 2 }, '○ Not judged at line 1, column 2: No.'],
  [{ kind: 'internal-error', id: 'x' }, '○ Internal error: the judge failed, not your solution. Reference: x.'],
] as const)('the text for the verdict %o begins with its kind', (ending, first) => {
  expect(verdictText({ ...provenance, ...ending } as Verdict, { colours: false }).split('\n')[0]).toBe(first);
});

test('a pass of a folder kata says what an operation costs', () => {
  const passed = {
    ...provenance,
    kind: 'passed' as const,
    bonus: [],
    bonusViolations: [],
    sample: { nodes: 1, events: [] },
  };
  const text = verdictText({ ...passed, cost: { messagesPerOperation: 7.96, nodes: 3 } }, { colours: false });
  expect(text.split('\n')[1]).toBe('8 messages per operation, on 3 nodes without faults.');
});

test('a kata’s own error names its line of the suite, and does not blame the solution', () => {
  const kataError = { message: 'The rule threw \u001b[2J.', line: 9 };
  const text = verdictText({ ...provenance, kind: 'internal-error', id: 'x', kataError }, { colours: false });
  expect(text).toMatch(/^○ The kata failed at line 9 of suite\.ts, not your solution: The rule threw /);
  expect(text).not.toContain('\u001b');
});
