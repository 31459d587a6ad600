import { expect, test } from 'vitest';
import type { RunState } from '#contract/job/progress.ts';
import { failedAtStep, failedWith } from '#contract/testing/verdicts.ts';
import type { RunOutcome } from '#contract/verdict/run-report.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Job } from '#ui/job/job.ts';
import type { JobRequest } from '#ui/job/send-job.ts';
import { replayChoiceOf, type Replaying, replayTurn } from './replay-turn.ts';

const subject = { id: 'failure', language: 'python', source: '', createdAt: 0 } as const;
const common = { kata: 'raft-election', seed: 1, elapsedMs: 1, console: '' };
const job = (state: RunState): Job<RunState> => ({
  followed: { subject, state, connection: 'live' },
  sending: { kind: 'idle' },
});
const done = (report: RunOutcome) => job({ kind: 'done', report });
const queued = job({ kind: 'queued', ahead: 9 });
const answered = done({ ...common, kind: 'replayed', found: { kind: 'nothing' } });
const refused: Job<RunState> = { ...answered, sending: { kind: 'unsent', message: 'Too many runs.' } };
const request = (source: string, submission = 'failure'): JobRequest => ({
  kata: common.kata,
  language: 'python',
  source,
  replay: { submission },
});
const unfinished = done({ ...common, kind: 'crashed', error: 'Not started.', unfinished: true });
const ofStep: JobRequest = { ...request('new'), replay: { submission: 'failure', ofStep: true } };
const usual: Replaying = {
  wanted: request('new'),
  sent: request('old'),
  run: done({ ...common, kind: 'ran', trace: { nodes: 1, events: [] }, complaints: [] }),
  replay: answered,
};

test.each<[string, Partial<Replaying>, string]>([
  ['follows the run of edited code', {}, 'due'],
  ['needs a failure', { wanted: null }, 'none'],
  ['waits for the run', { run: queued }, 'waiting'],
  ['waits for an earlier replay', { replay: queued }, 'waiting'],
  [
    'skips code that does not compile',
    { run: done({ ...common, kind: 'rejected', reason: 'syntax', message: '' }) },
    'none',
  ],
  ['skips an endless loop', { run: done({ ...common, kind: 'exhausted', resource: 'time', limit: 1 }) }, 'none'],
  ['skips unfinished code', { run: unfinished }, 'none'],
  ['plays a step’s check on unfinished code', { run: unfinished, wanted: ofStep }, 'due'],
  ['does not follow a refused run', { run: refused }, 'none'],
  ['keeps its answer for unchanged code', { sent: request('new') }, 'sent'],
  ['plays a new verdict on unchanged code', { sent: request('new', 'earlier') }, 'due'],
  ['is not repeated by itself after a refusal', { sent: usual.wanted, replay: refused }, 'sent'],
  ['is repeated by the next press after a refusal', { sent: request('new'), replay: refused }, 'due'],
])('a replay %s', (_, changed, turn) => {
  expect(replayTurn({ ...usual, ...changed })).toBe(turn);
});

test('Run replays the counterexample that the verdict opens with', () => {
  const choice = (verdict: Verdict) =>
    replayChoiceOf({ subject, state: { kind: 'done', verdict }, connection: 'live' }, '');
  const failed = failedWith([], ['first', 'second']);
  failed.violations[1]!.lead = true;
  expect(choice(failed)).toEqual({ submission: 'failure', rule: 'second' });
  const crashed = { ...failed, kind: 'crashed', error: 'Error' } as const;
  expect(choice(crashed)).toBeUndefined();
  expect(choice({ ...crashed, counterexample: failed.violations[0]!.counterexample })).toEqual({
    submission: 'failure',
  });
});

test('Run replays the next step’s check only once the learner has edited their code', () => {
  const lesson = { turn: 'gained' as const, before: 0, current: 1, passed: 1, titles: [] };
  const state = { kind: 'done', verdict: failedAtStep(1), lesson } as const;
  const choice = (source: string) => replayChoiceOf({ subject, state, connection: 'live' }, source);
  expect(choice('# A comment.')).toBeUndefined();
  expect(choice('vote()')).toEqual({ submission: 'failure', rule: 'step', ofStep: true });
});
