import { describe, expect, test } from 'vitest';
import type { TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { sceneOf } from '#ui/execution/story/scene.ts';
import { electionState } from './state.ts';
import { electionTable, electionTableNote } from './table.ts';

test('the note below the diagram names the nodes that the judge plays', () => {
  const events = [{ at: 0, node: 0, kind: 'start' as const, state: {} }];
  const note = (...ids: number[]) => electionTableNote(sceneOf({ nodes: ids.length, ids, events }));
  expect(note(7, 1)).toBe('The judge plays node 1.');
  expect(note(7, 0, 11, 20)).toBe('The judge plays nodes 0, 11 and 20.');
});

const state = (currentTerm: number, votedFor: number | null, role = 'Follower') => ({
  currentTerm,
  votedFor,
  state: role,
});
const disk = (currentTerm: number, votedFor: number | null) => ({ disk: { currentTerm, votedFor } });
const event = (rest: Partial<TraceEvent>): TraceEvent => ({
  at: 41.7,
  node: 0,
  kind: 'timer',
  state: state(1, null),
  ledger: disk(1, null),
  ...rest,
});

const aboutDisk = { rule: 'durable-before-send' };

function row(rest: Partial<TraceEvent>, ids?: number[]) {
  const { cells } = electionTable(sceneOf({ nodes: 3, ids, events: [event(rest)] }, aboutDisk)).rows[0]!;
  const [at, node, what, term, votedFor, role] = cells.map(({ text, versus }) => (versus ? [text, versus.text] : text));
  return { at, node, event: what, sent: cells[2]!.below, term, votedFor, role };
}

test('a row shows the time, the node, the event, its messages and the node’s state', () => {
  const asked = { id: 1, from: 1, to: 0, type: 'RequestVote', body: { term: 1 } };
  const granted = { id: 2, from: 0, to: 1, type: 'RequestVoteReply', body: { term: 1, voteGranted: true } };
  expect(row({ kind: 'receive', message: asked, sent: [granted], state: state(1, 1), ledger: disk(1, 1) })).toEqual({
    at: '41.7',
    node: '0',
    event: 'RequestVote from 1',
    sent: 'grants 1',
    term: '1',
    votedFor: '1',
    role: 'Follower',
  });
});

test('the disk’s value appears beside memory’s only if they differ', () => {
  expect(row({ state: state(1, 2) })).toMatchObject({ term: '1', votedFor: ['2', 'disk null'] });
  expect(row({ state: state(0, null), ledger: { disk: null } })).toMatchObject({
    term: '0',
    votedFor: 'null',
  });
  expect(row({ state: state(1, 0), ledger: { disk: null } })).toMatchObject({
    term: ['1', 'disk empty'],
    votedFor: ['0', 'disk empty'],
  });
});

test('a crashed node’s row shows only its disk', () => {
  const crashed = row({ kind: 'crash', state: state(5, 1, 'Leader'), ledger: disk(5, 1) });
  expect(crashed).toMatchObject({ event: 'crash', term: ['', 'disk 5'], role: 'down' });
  expect(row({ kind: 'crash', ledger: { disk: null } }).term).toBe('–');
});

test('memory counts as unsaved if the disk differs, but not after a crash', () => {
  const note = (...events: TraceEvent[]) => electionTableNote(sceneOf({ nodes: 3, events }, aboutDisk));
  expect(note(event({ state: state(1, 2) }))).toBe('Underlined: in memory, but not on disk.');
  expect(note(event({}), event({ kind: 'crash' }))).toBe('');
});

describe('unsaved values', () => {
  const ledger = { disk: null };
  const voted = [event({ kind: 'start', state: state(0, null), ledger }), event({ state: state(1, 2), ledger })];
  const forgot = [...voted, { ...voted[1]!, kind: 'crash' as const }, { ...voted[0]!, kind: 'restart' as const }];
  const savedOnlyTerm = [voted[0]!, event({ state: state(1, 2) })];

  test.each([
    [
      'unmarked if the program saves nothing, and the rule is about something else',
      voted,
      'leader-has-majority',
      false,
    ],
    ['unmarked in a run of a program that saves nothing', forgot, undefined, false],
    ['marked if the rule is about them', voted, 'durable-before-send', true],
    ['marked if a counterexample’s restart lost them', forgot, 'single-leader-per-term', true],
    ['marked if the program saves other values', savedOnlyTerm, undefined, true],
  ])('are %s', (_, events, rule, isMarked) => {
    const scene = sceneOf({ nodes: 3, events }, { rule });
    const { parts, notes } = electionState(scene)(1);
    expect({
      inEvents: electionTableNote(scene).includes('Underlined'),
      inState: parts.some(({ rows }) => rows.some(({ cells }) => cells.some(({ odd }) => odd))),
      inNotes: notes.some((note) => note.includes('A crash would')),
    }).toEqual({ inEvents: isMarked, inState: isMarked, inNotes: isMarked });
  });
});

test('a row shows a hostile state as harmless text', () => {
  const odd = row({ state: { currentTerm: 1, votedFor: '\u202e2', state: 'Leader' }, ledger: undefined });
  expect(odd.votedFor).toBe('⟨U+202E⟩2');
  expect(row({ state: { currentTerm: 1 }, ledger: { disk: [] } })).toMatchObject({ role: '–' });
});

const message = (to: number, type: string, body: TraceMessage['body'] = {}): TraceMessage => ({
  id: to,
  from: 0,
  to,
  type,
  body,
});
const asks = (to: number) => message(to, 'RequestVote', { term: 1 });
const votes = (to: number, voteGranted: boolean) => message(to, 'RequestVoteReply', { term: 1, voteGranted });
const beats = (to: number) => message(to, 'AppendEntries', { term: 1, entries: [] });
const answers = (to: number, success: boolean) => message(to, 'AppendEntriesReply', { term: 1, success });

test('an event’s messages become one phrase per kind, with all their receivers', () => {
  const said = (...sent: TraceMessage[]) => row({ sent }).sent;
  expect(said(asks(1), asks(2))).toBe('asks 1 and 2');
  expect(said(asks(1), asks(2), asks(3))).toBe('asks 1, 2 and 3');
  expect(said(votes(2, true))).toBe('grants 2');
  expect(said(votes(2, false))).toBe('refuses 2');
  expect(said(asks(1), beats(1))).toBe('asks 1, then heartbeat to 1');
  expect(said(answers(1, true), answers(2, false))).toBe('ack to 1, then rejects 2');
  expect(row({}).sent).toBe('');
});

test('nodes are called by their own ids', () => {
  const ids = [11, 20];
  expect(row({ sent: [asks(1)] }, ids).sent).toBe('asks 20');
  expect(row({ kind: 'receive', message: { ...asks(1), from: 0 } }, ids).event).toBe('RequestVote from 11');
});

test('an event is named after the message that arrived, or else after its kind', () => {
  const arrived = (received: TraceMessage) => row({ kind: 'receive', message: received }).event;
  expect(arrived(asks(1))).toBe('RequestVote from 0');
  expect(arrived(votes(1, true))).toBe('granted by 0');
  expect(arrived(votes(1, false))).toBe('refused by 0');
  expect(arrived(beats(1))).toBe('heartbeat from 0');
  expect(arrived(answers(1, true))).toBe('ack from 0');
  expect(arrived(answers(1, false))).toBe('rejected by 0');
  expect(row({ kind: 'crash' }).event).toBe('crash');
});

test('a message of any shape gets a label', () => {
  const arrived = (received: TraceMessage) => row({ kind: 'receive', message: received }).event;
  expect(arrived(message(1, 'Charge'))).toBe('message from 0');
  expect(arrived(message(1, 'RequestVoteReply', ['voteGranted']))).toBe('refused by 0');
});
