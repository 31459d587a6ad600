import { expect, test } from 'vitest';
import { importSolution, readExample } from '#content/testing/prompt-example.ts';
import type * as Api from './api.d.ts';

const { rows, read } = await readExample('raft-log');
const { Replica } = await importSolution<typeof Api>('raft-log', 'figure-two.ts');

const entriesIn = (terms = '') => (terms.match(/\d/g) ?? []).map((term) => ({ term: Number(term), command: 'a' }));

test('a reference solution does what each row of the example shows', () => {
  const [term, oldTerm] = read(/in term (\d) has three entries of term (\d)/);
  const sent: Api.Message[] = [];
  const replica = new Replica({
    id: 0,
    peers: [1, 2],
    send: (_to, message) => void sent.push(message),
    disk: { load: () => ({ currentTerm: Number(term), log: entriesIn(oldTerm!.repeat(3)) }), save: () => undefined },
  });
  for (const [previous, entries, leaderCommit, reply, log, commitIndex] of rows) {
    const [prevLogIndex = 0, prevLogTerm = 0] = previous!.split(', ').map(Number);
    const request = { term: Number(term), prevLogIndex, prevLogTerm, leaderCommit: Number(leaderCommit) };
    replica.receive(1, { type: 'AppendEntries', entries: entriesIn(entries), ...request });
    expect(sent.splice(0)).toMatchObject([{ success: reply!.startsWith('accepts'), index: Number(reply!.at(-1)) }]);
    expect(replica).toMatchObject({ log: entriesIn(log), commitIndex: Number(commitIndex) });
  }
  expect(replica.commitIndex).toBe(2);
});
