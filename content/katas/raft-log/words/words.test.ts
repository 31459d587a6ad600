import { expect, test } from 'vitest';
import { wordsOf } from '#content/find-words.ts';
import { readOpening } from '#content/kata-files/read-kata.ts';
import { words as election } from '#content/katas/raft-election/words/words.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { causality } from '#ui/execution/story/happened-before.ts';
import { sceneOf } from '#ui/execution/story/scene.ts';
import { stateReaderOf } from '#ui/execution/story/state.ts';
import { tellingOf } from '#ui/execution/story/telling.ts';
import { logsOf } from './state.ts';

const { trace, steps } = (await readOpening('raft-log'))!;
const crash = steps[3]!.event;
const win = steps[4]!.event;
const conflict = steps[5]!.event;

const withLedger = (node: number, ledger: Trace['events'][number]['ledger']): Trace => ({
  ...trace,
  events: trace.events.map((one) => (one.node === node ? { ...one, ledger: { ...one.ledger, ...ledger } } : one)),
});

test('a trace of logs gets this kata’s words without its slug, and the election does not claim it', () => {
  expect(wordsOf(trace).logs).toBe(logsOf);
  expect(election.recognises!({ ...trace, ids: [7, 3, 5] })).toBe(false);
});

test('a vote happens before its win, though no message carries it', () => {
  expect(tellingOf(trace).event(win).action).toBe('Is elected by node 2');
  expect(causality(trace)[win]).toContain(win - 1);
});

test('the story tells all that a conflict changed, and the state lists both messages', () => {
  expect(tellingOf(trace).event(conflict).outcome).toBe(
    'enters term 2, drops “b” of term 1, adds “c” of term 2, sends an ack to 1',
  );
  const [request, reply] = stateReaderOf(trace)(conflict).parts.slice(-2);
  expect(request!.rows).toContainEqual({ name: 'entries', cells: [{ text: '2c' }] });
  expect(reply).toMatchObject({ title: 'AppendEntriesReply', columns: ['to 1'] });
});

test('a crashed node shows only the entries that it had saved', () => {
  const log = [{ term: 1, command: 'a' }];
  const forgetful = withLedger(0, { disk: { currentTerm: 1, log } });
  const logsAfter = logsOf(sceneOf(forgetful));
  expect(logsAfter(crash - 1).rows[0]).toMatchObject({ entries: [{ command: 'a' }, { command: 'b' }], saved: 1 });
  expect(logsAfter(crash).rows[0]).toMatchObject({ entries: log, commitIndex: null });
  expect(tellingOf(forgetful).event(crash).outcome).toBe('it had not saved “b”');
});

test('the reader is told which node runs the judge’s replica', () => {
  const mixed = withLedger(1, { standIn: true });
  expect(logsOf(sceneOf(mixed))(win).rows.map(({ name }) => name)).toEqual(['Node 0', 'Judge’s node 1', 'Node 2']);
  expect(stateReaderOf(mixed)(win).notes).toEqual(['The judge runs its own replica on node 1, not your code.']);
});
