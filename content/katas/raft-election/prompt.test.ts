import { afterEach, expect, test, vi } from 'vitest';
import { importSolution, readExample } from '#content/testing/prompt-example.ts';
import type * as Api from './api.d.ts';

const { rows, read } = await readExample('raft-election');
const { Node } = await importSolution<typeof Api>('raft-election', 'class-with-fields.ts');

function startNode(sent: Api.Message[]): Api.Node {
  const [id, ...peers] = read(/Node (\d) has peers (\d) and (\d)/).map(Number);
  const [term, timeoutMs] = read(/starts in term (\d+), draws a timeout of (\d+) ms/).map(Number);
  const node = new Node({
    id: id!,
    peers,
    send: (_to, message) => void sent.push(message),
    setTimer: (delayMs, callback) => Number(setTimeout(callback, delayMs)),
    clearTimer: (timer) => clearTimeout(timer),
    // The solution maps [0, 1) to 150–300 ms.
    random: () => (timeoutMs! - 150) / 150,
    now: () => Date.now(),
    disk: { load: () => ({ currentTerm: term!, votedFor: null, log: [] }), save: () => undefined },
  });
  node.start();
  return node;
}

function deliver(node: Api.Node, event: string): void {
  const found = /^Node (\d) (grants its|requests a) vote, term (\d+)$/.exec(event);
  if (!found) throw new Error(`Unknown event in the example: ${event}`);
  const from = Number(found[1]);
  const term = Number(found[3]);
  if (found[2] === 'grants its') node.receive(from, { type: 'RequestVoteReply', term, voteGranted: true });
  else node.receive(from, { type: 'RequestVote', term, candidateId: from, lastLogIndex: 0, lastLogTerm: 0 });
}

const messageNamed: Record<string, Partial<Api.Message>> = {
  'vote request': { type: 'RequestVote' },
  heartbeat: { type: 'AppendEntries' },
  refusal: { type: 'RequestVoteReply', voteGranted: false },
};

afterEach(() => void vi.useRealTimers());

test('a reference solution does what each row of the example shows, and nothing in between', () => {
  vi.useFakeTimers({ now: 0 });
  const sent: Api.Message[] = [];
  const node = startNode(sent);
  for (const [atMs, event, state, sends] of rows) {
    vi.advanceTimersByTime(Number(atMs) - 1 - Date.now());
    expect(sent).toEqual([]);
    vi.advanceTimersByTime(1);
    if (event !== 'Timer fires') deliver(node, event!);
    const [, count, name] = /^(\d) (.+?)s?$/.exec(sends!)!;
    expect(`${node.state}, ${node.currentTerm}`).toBe(state);
    expect(sent.splice(0)).toMatchObject(Array.from({ length: Number(count) }, () => messageNamed[name!]));
  }
  expect(node.state).toBe('Leader');
});

test('the example’s heartbeats are as far apart as it says', () => {
  const [first, second] = rows.filter((row) => row[3]!.includes('heartbeat')).map(([atMs]) => Number(atMs));
  expect(read(/heartbeat interval of (\d+) ms/).map(Number)).toEqual([second! - first!]);
});
