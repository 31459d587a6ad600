import { expect, test } from 'vitest';
import { withoutContract } from './without-contract.ts';

const shown = (messages: string[], formatted: string | null = 'import "dojo/raft"') =>
  withoutContract({ formatted, problems: messages.map((message) => ({ line: 1, column: 1, message })) }).problems.map(
    ({ message }) => message,
  );

test('an inspection from memory still reports the learner’s own mistakes', () => {
  const own = ['declared and not used: vote', '"sync" imported and not used', 'undefined: tiemout', 'missing return'];
  expect(shown(own)).toEqual(own);
  const unparsed = [
    'syntax error: unexpected newline in argument list; possibly missing comma or )',
    'newline in string',
  ];
  expect(shown(unparsed, null)).toEqual(unparsed);
});

test('an inspection from memory neither names the contract nor confirms a guess at it', () => {
  const telling = [
    'undefined: raft.Vote',
    'm.term undefined (type raft.RequestVote has no field or method term, but does have field Term)',
    'not enough arguments in call to env.Send; have (int); want (int, raft.Message)',
    'assignment mismatch: 2 variables but env.Load returns 1 value',
    'Your package does not declare Start. Add: func Start(env raft.Env) raft.Node',
  ];
  expect(shown(telling)).toEqual([]);
  expect(shown(telling, null)).toEqual(['syntax error']);
  expect(shown(['undefined: Vote'], 'import . "dojo/raft"')).toEqual([]);
});
