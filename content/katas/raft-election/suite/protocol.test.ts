import { describe, expect, test } from 'vitest';
import { Misuse } from '#grader/sim/misuse.ts';
import { raft, readLog } from '../world/protocol.ts';

/** A message or state whose fields count their reads, and give another value from the second read on. */
function changing(parts: Record<string, unknown>) {
  const reads: Record<string, number> = {};
  const value = new Proxy(parts, {
    get(target, key) {
      reads[String(key)] = (reads[String(key)] ?? 0) + 1;
      return reads[String(key)] === 1 ? Reflect.get(target, key) : 'changed';
    },
  });
  return { value, reads };
}

/** Passes `Array.isArray`, but reports any length that the program likes. */
const withLength = (length: unknown) => new Proxy([], { get: (_, key) => (key === 'length' ? length : { term: 1 }) });

test('the judge reads each field of a message once, and keeps its own copy', () => {
  const { value, reads } = changing({
    type: 'RequestVote',
    term: 3,
    candidateId: 1,
    lastLogIndex: 2,
    lastLogTerm: 2,
    voteGranted: true,
  });
  expect(raft.readMessage(value)).toMatchObject({ type: 'RequestVote', term: 3, sender: 1, lastLogIndex: 2 });
  expect(reads).toEqual({ type: 1, term: 1, candidateId: 1, lastLogIndex: 1, lastLogTerm: 1 });
});

test('the judge reads a saved state once, and a node loads a copy', () => {
  const log = [{ term: 1 }, { term: 2 }];
  const { value, reads } = changing({ currentTerm: 2, votedFor: null, log });
  const disk = raft.readDisk(value);
  log.push({ term: 9 });
  expect(disk).toEqual({ term: 2, vote: -1, log: [1, 2] });
  expect(reads).toEqual({ currentTerm: 1, votedFor: 1, log: 1 });
  expect(raft.copyDisk(disk)).not.toBe(raft.copyDisk(disk));
});

describe('lookalike values', () => {
  const number = { valueOf: () => 1, toString: () => '1', [Symbol.toPrimitive]: () => 1 };

  test.each([[number], ['1'], [1n], [1.5], [-1], [NaN], [Infinity], [null], [undefined], [[1]]])(
    'the judge refuses %s as a term',
    (term) => {
      expect(() => raft.readMessage({ type: 'RequestVoteReply', term, voteGranted: true })).toThrow(Misuse);
      expect(() => raft.readDisk({ currentTerm: term, votedFor: null, log: [] })).toThrow(Misuse);
    },
  );

  test.each([[number], ['0'], [NaN], [-1], [0.5], [2 ** 31]])(
    'the judge refuses a proxy that gives its length as %s',
    (length) => {
      expect(() => readLog(withLength(length), 'log')).toThrow(Misuse);
      const message = { type: 'AppendEntries', term: 1, leaderId: 0, entries: withLength(length) };
      if (length !== 2 ** 31) expect(() => raft.readMessage(message)).toThrow(Misuse);
    },
  );

  test('the judge refuses values that only look like a boolean or a string', () => {
    expect(() => raft.readMessage({ type: 'RequestVoteReply', term: 1, voteGranted: 1 })).toThrow(Misuse);
    expect(() => raft.readMessage({ type: { toString: () => 'RequestVote' }, term: 1 })).toThrow(Misuse);
  });
});
