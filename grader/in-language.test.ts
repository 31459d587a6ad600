import { expect, test } from 'vitest';
import type { RunReport } from '#contract/verdict/run-report.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { inLanguage } from './in-language.ts';

const vocabulary = { votedFor: 'voted_for', null: 'None', threw: 'raised', localEvent: 'local_event', array: 'list' };
const wording = { sentences: vocabulary, spelling: { votedFor: 'voted_for' } };
const common = { kata: 'a', seed: 1, elapsedMs: 1 };
const provenance = { ...common, suite: '', schedules: 1, events: 1, traceHash: '', coverage: {}, invariants: 1 };
const trace = { nodes: 1, events: [{ at: 0, node: 0, kind: 'local' as const, state: { votedFor: null } }] };

function failed(message: string, cited: number[], within: string, title: string): Verdict {
  const counterexample = { seed: 1, schedule: [], violatedAt: 0, causes: [0, 0], cited, shrunkFrom: 1, trace };
  return {
    ...provenance,
    kind: 'failed',
    violations: [{ invariant: 'never-null', bonus: false, message, within, counterexample }],
    rules: [{ id: 'never-null', title, bonus: false, outcome: 'broken' }],
    stages: [{ id: 'votedFor', title, outcome: 'broken' }],
  };
}

test('a verdict gets the language’s names, keeps its ids and its trace, and cites the same words', () => {
  const verdict = failed('At 1 ms votedFor was null, and at 2 ms too.', [7, 38], 'Process.localEvent', '`votedFor`');
  expect(inLanguage(verdict, wording)).toMatchObject(
    failed('At 1 ms voted_for was None, and at 2 ms too.', [7, 39], 'Process.local_event', '`voted_for`'),
  );
});

test('a run’s summary gets the language’s names, and cites the same words', () => {
  const summary = {
    outcome: 'harm' as const,
    headline: 'Unreadable',
    message: 'votedFor is 9.',
    causes: [0],
    cited: [13],
  };
  const report: RunReport = { ...common, kind: 'ran', trace, summary, complaints: [], console: '' };
  expect(inLanguage(report, wording)).toMatchObject({ summary: { message: 'voted_for is 9.', cited: [14] } });
});

test('the learner’s own function keeps its name', () => {
  const verdict = failed('Broken.', [], 'array', 'A rule');
  expect(inLanguage(verdict, wording)).toMatchObject(verdict);
});

test.each([
  ['votedFor is "votedFor \\" null", not null.', 'voted_for is "votedFor \\" null", not None.'],
  ['ValueError: votedFor is null', 'ValueError: votedFor is null'],
  ['localEvent() threw: votedFor is null', 'local_event() raised: votedFor is null'],
  ['the later call threw “null”', 'the later call raised “null”'],
  ['votedFor failed with Oops: null', 'voted_for failed with Oops: null'],
  ['Error: votedFor is null', 'Error: voted_for is None'],
  ['TypeError: The votedFor is null\n  line 3, in array', 'TypeError: The voted_for is None\n  line 3, in array'],
  ['201 with the body {"a b":null}, not null', '201 with the body {"a b":null}, not None'],
  ['402 with the body null, not "null"', '402 with the body None, not "null"'],
])('the judge rewords only its own part of %s', (error, expected) => {
  const report: RunReport = { ...common, kind: 'crashed', error, console: 'votedFor null' };
  expect(inLanguage(report, wording)).toEqual({ ...report, error: expected });
});

test('each trace carries the spelling for the viewer, and JavaScript’s results stay as they are', () => {
  const verdict = failed('null', [], 'f', 'A rule');
  const spelt = { ...trace, spelling: wording.spelling };
  const report: RunReport = { ...common, kind: 'ran', trace, complaints: [], console: '' };
  expect(inLanguage(verdict, wording)).toMatchObject({ violations: [{ counterexample: { trace: spelt } }] });
  expect(inLanguage(report, wording)).toEqual({ ...report, trace: spelt });
  expect(inLanguage(verdict, undefined)).toBe(verdict);
});
