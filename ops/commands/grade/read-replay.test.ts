import { expect, test } from 'vitest';
import { writeExecution } from '#ui/execution/export/execution-file.ts';
import { chooseReplay, parseSaved } from './read-replay.ts';

const trace = { nodes: 1, events: [{ at: 0, node: 0, kind: 'local' as const, state: {} }] };
const counterexample = (seed: number) => ({
  seed,
  schedule: [{ kind: 'local', node: 0 }],
  violatedAt: 0,
  causes: [0],
  shrunkFrom: 1,
  trace,
});
const violation = (rule: string, seed: number) => ({
  invariant: rule,
  bonus: false,
  message: '',
  counterexample: counterexample(seed),
});
const origin = { kata: 'logical-clocks', suite: 'abcdefabcdef' };
const verdict = (ending: object) =>
  JSON.stringify({
    ...origin,
    seed: 1,
    schedules: 1,
    events: 1,
    elapsedMs: 1,
    traceHash: '',
    coverage: {},
    invariants: 2,
    ...ending,
  });
const failed = verdict({ kind: 'failed', violations: [violation('first', 5), violation('second', 6)] });
const replayIn = (text: string, rule?: string) => chooseReplay(parseSaved(text, 'v.json'), 'v.json', rule);
const first = { invariant: 'first', seed: 5, schedule: [{ kind: 'local', node: 0 }] };

test.each([
  ['as grade prints it', `${failed}\n`],
  ['after a byte order mark', `\ufeff${failed}\r\n`],
  ['below npm’s own lines', `\n> quorum-dojo@0.1.0 grade\n> exec node\n\n${failed}\n`],
  ['above npm’s own error', `${failed}\n${JSON.stringify({ error: { code: 1 } }, null, 2)}\n`],
  ['indented', JSON.stringify(JSON.parse(failed), null, 2)],
  ['exported by the site', writeExecution({ ...origin, invariant: 'first', ...counterexample(5) })],
])('--replay finds the first counterexample in a file %s', (_, text) => {
  expect(replayIn(text)).toEqual(first);
});

test('--replay finds the counterexample for a named rule or a crash', () => {
  expect(replayIn(failed, 'second').seed).toBe(6);
  const crashed = verdict({ kind: 'crashed', error: 'Error', counterexample: counterexample(7) });
  expect(replayIn(crashed)).toEqual({ seed: 7, schedule: first.schedule });
});

test('--replay keeps the part on which an exported execution was judged', () => {
  expect(parseSaved(writeExecution({ ...origin, part: 'process', ...counterexample(5) }), 'v.json').part).toBe(
    'process',
  );
});

test('--replay says which rules it can replay', () => {
  expect(() => replayIn(failed, 'third')).toThrow('for the rule "third". Choose one of: first, second.');
});

test.each([
  ['a pass', verdict({ kind: 'passed', bonus: [], bonusViolations: [], sample: trace })],
  ['a sample', writeExecution({ ...origin, causes: [], trace })],
])('--replay says that %s has no counterexample', (_, text) => {
  expect(() => replayIn(text)).toThrow('v.json has no counterexample to replay.');
});

test.each(['', '{}', '○ Failed: 1 rule broken.', failed.slice(0, -20)])(
  '--replay says that %j is not a verdict',
  (text) => {
    expect(() => replayIn(text)).toThrow('v.json is neither a verdict nor an execution.');
  },
);
