import { expect, test } from 'vitest';
import { lateWin } from '#content/families/election/words/testing/pollers.ts';
import { missedAcrossSplit, missedInShard, missedOnGrid } from '#content/families/folder/words/testing/large-traces.ts';
import { missedDeadline, staleRead } from '#content/families/folder/words/testing/traces.ts';
import { readOpening } from '#content/kata-files/read-kata.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import { markedSentence, tableOf } from './counterexample-text.ts';
import { painter } from './paint.ts';

const citing = (trace: Trace, causes: number[], cited?: number[]): Counterexample => ({
  seed: 1,
  schedule: [],
  violatedAt: Math.max(...causes),
  causes,
  cited,
  shrunkFrom: 1,
  trace,
});
const table = (trace: Trace, causes: number[]) => tableOf(citing(trace, causes), painter(false));

test('a message numbers its events in the order that it first cites them', () => {
  const counterexample = citing({ nodes: 1, events: [] }, [5, 2, 5], [1, 4, 7]);
  expect(markedSentence('A, B, A.', counterexample)).toBe('A [1], B [2], A [1].');
});

test('a table names nodes by id, and shows what each event sent, with terms and votes', () => {
  const ask = (id: number, to: number) => ({ id, from: 0, to, type: 'RequestVote', body: { term: 2, candidateId: 7 } });
  const reply = { id: 2, from: 1, to: 0, type: 'RequestVoteReply', body: { term: 2, voteGranted: true } };
  const events: TraceEvent[] = [
    { at: 150, node: 0, kind: 'timer', sent: [ask(0, 1), { ...ask(1, 2), arrives: [] }], state: { term: 2 } },
    { at: 160, node: 0, kind: 'receive', message: reply, state: {} },
  ];
  expect(table({ nodes: 3, ids: [7, 8, 9], events }, [1]).slice(1)).toEqual([
    expect.stringMatching(/^ {5}150 {2}7 +timer +term 2$/),
    expect.stringMatching(/^ +send RequestVote \(term 2\) to 8, 9 \(lost\)$/),
    '  1  160  7     receive RequestVoteReply (term 2, voteGranted true) from 8',
  ]);
});

test('a folder kata’s table shows requests, replies and whole messages, and folds retries', () => {
  expect(table(staleRead, [2, 5]).join('\n')).toMatchInlineSnapshot(`
    "     at  node  event
          0  0     start
         10  0     request write("v1")
                     saves {stamp: 1, value: "v1"}
                     sends store {stamp: 1, value: "v1"} to 1 (slow) and 2 (lost)
      1  14  0     request read()
                     replies read() → "v1"
         20  2     request read()
                     sends query {id: 3} to 1
         24  1     receive query {id: 3} from 2
                     sends found {id: 3, copy: {stamp: 0, value: null}} to 2
      2  28  2     receive found {id: 3, copy: {stamp: 0, value: null}} from 1
                     replies read() → null"
  `);
  expect(table(missedDeadline, [4, 35]).join('\n')).toMatchInlineSnapshot(`
    "       at  node  event
           10  0     request write("v1")
                       sends [1, "v1"] to 0
           15  0     receive [1, "v1"] from 0
                       calls deliver("v1")
                       sends 7 to 1
                       a crash stops it before its next call
           15  0     crash for good
                       cancels write("v1")
           20  1     receive 7 from 0
      1    30  1     request read()
          100  1     timer
                       sends query {n: 0} to 0 (down)
          200  …     29 similar events
      2  3030  1     time is up
                       has not answered read()"
  `);
});

test('a table uses the names of the submission’s language', () => {
  const spelling = { votedFor: 'VotedFor', null: 'None', create: 'Charge', '`message`': '`MessageID`' };
  const state = { votedFor: null, disk: { votedFor: 'null' }, unreadable: '`message` is -1' };
  const sent = [{ id: 0, from: 0, to: 1, type: 'create' }];
  expect(table({ nodes: 2, spelling, events: [{ at: 0, node: 0, kind: 'timer', sent, state }] }, [0]).slice(1)).toEqual(
    [
      expect.stringContaining('VotedFor None, disk {"VotedFor":"null"}, unreadable "`MessageID` is -1"'),
      expect.stringContaining('send Charge to 1'),
    ],
  );
});

test('a long table keeps every cited event, and says where it leaves others out', () => {
  const events = Array.from({ length: 100 }, (_, at): TraceEvent => ({ at, node: 0, kind: 'local', state: {} }));
  const lines = table({ nodes: 1, lanes: ['Request A'], events }, [3, 99]);
  expect(lines.slice(1, 4)).toEqual(['  … 3 events not shown', '  1   3  Request A  local', '  … 66 events not shown']);
  expect(lines.at(-1)).toBe('  2  99  Request A  local');
});

const ticks = (count: number, event: (index: number) => Partial<TraceEvent>): TraceEvent[] =>
  Array.from({ length: count }, (_, at) => ({ at, node: 0, kind: 'timer', state: {}, ...event(at) }));

test('a table of Raft folds heartbeats, and keeps the election between them', () => {
  const events = ticks(300, (at) => {
    const term = at < 150 ? 1 : 2;
    const sent = [{ id: at, from: 0, to: 1, type: at === 150 ? 'RequestVote' : 'AppendEntries', body: { term } }];
    return { sent, state: { currentTerm: term }, ledger: { disk: { currentTerm: term } } };
  });
  const text = table({ nodes: 2, events }, [299]).join('\n');
  expect(text).toMatch(/149 repeated events\n.*\n +send RequestVote \(term 2\)[^]*147 repeated events/);
  expect(text).not.toContain('not shown');
});

test('a folder kata’s table keeps every election, even of a program that saves nothing', () => {
  const events = ticks(400, (at) => ({
    sent: [{ id: at, from: 0, to: 1, type: at % 10 === 0 ? 'vote' : 'beat', body: { term: Math.floor(at / 10), at } }],
  }));
  const text = table({ nodes: 2, clients: true, events }, [399]).join('\n');
  expect(text.match(/sends vote/g)).toHaveLength(40);
  expect(text).toContain('8 similar events');
  expect(text).not.toContain('not shown');
});

test('a folder kata’s table says if the judge has left out retries', () => {
  const lastLine = (step: number) => {
    const events = ticks(2, (at) => ({ sent: [{ id: step * at, from: 0, to: 1, body: 1 }] }));
    return table({ nodes: 2, clients: true, events }, [1]).at(-1);
  };
  expect(lastLine(3)).toContain('reach no node');
  expect(lastLine(1)).not.toContain('reach no node');
});

test('a table gives a handler’s answer its own row', () => {
  const trace = { nodes: 1, events: [{ at: 136, node: 0, kind: 'local' as const, state: { answer: 201 } }] };
  const counterexample = { seed: 1, schedule: [], violatedAt: 0, causes: [0], shrunkFrom: 1, trace };
  expect(tableOf(counterexample, (_, text) => text)[1]).toMatch(/136 +0 +answer +answer 201$/);
});

test('a table folds repeated polls, and leaves out their leases', async () => {
  const { trace, causes } = await lateWin();
  const text = table(trace, causes).join('\n');
  expect(text).toMatch(/760 +… +B: 4 more rounds of grant, txn\n {2}1 +2955 +Node A/);
  expect(text).not.toContain('not shown');
  expect(text.match(/Lease \w+/g)).toEqual(['Lease A1', 'Lease B7']);
});

test('a table of Raft’s log names the judge’s calls, and shows logs without JSON', async () => {
  const text = table((await readOpening('raft-log'))!.trace, [0]).join('\n');
  expect(text).toMatch(
    /propose\("b"\) +leader, term 1, log 1a 1b, commit 1\n.*crash +down; on disk: term 1, log 1a 1b/,
  );
  expect(text).toContain('send “c” (term 2, after index 1 of term 1, commit 0) to 0, 2 (lost)');
});

test('a table of 25 nodes names its scene, and lists only the nodes that matter', () => {
  const lines = table(missedOnGrid.trace, missedOnGrid.causes);
  expect(lines[0]).toBe('  Scene: One of 25 nodes is cut off during a broadcast.');
  expect(lines[1]).toMatch(/^ {2}Nodes 0–2, .* are folded\. Add --json for their events\.$/);
  expect(new Set(lines.flatMap((line) => /^[ \d]+ (\d+) +receive/.exec(line)?.[1] ?? [])).size).toBe(4);
  expect(lines.at(-1)).toBe('  Partition from 2400 ms to 2600 ms: node 17 cut off');
});

test('a broadcast to 24 nodes takes one short line', () => {
  const lines = table(missedAcrossSplit.trace, missedAcrossSplit.causes).map((line) => line.trim());
  expect(lines).toContain('sends gossip {value: "v2"} to 0, 1 and 3–11, and to 12–24 (all lost)');
});

test('a table gives each event’s group, and what its node’s clock showed', () => {
  const { trace, causes } = missedInShard(2);
  const lines = table(trace, causes);
  expect(lines).toContain('  The clock of node 1 runs 8 % fast and starts 4 min ahead.');
  expect(lines).toContainEqual(expect.stringMatching(/ 15 +240016\.2 {2}1 shardA +receive/));
});
