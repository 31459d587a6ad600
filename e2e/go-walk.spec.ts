// @slow
import { type Walk, walkEveryMode } from './harness/language-walk.ts';
import { test } from './harness/test.ts';

const walks: Walk[] = [
  {
    kata: 'logical-clocks',
    minutes: 20,
    solution: 'structs-and-slices.go',
    told: 'ConcurrentPairs',
    signed: 'NewProcess',
  },
  { kata: 'raft-election', minutes: 60, solution: 'after-func.go', told: 'VotedFor', signed: 'raft.Env' },
  {
    kata: 'idempotent-payments',
    minutes: 30,
    solution: 'claim-and-release.go',
    told: 'HandlePayment',
    signed: 'HandlePayment',
  },
];

for (const walk of walks)
  test(`a learner takes ${walk.kata} in Go in every mode @go @full`, ({ signedIn, account, database }) =>
    walkEveryMode(walk, signedIn, account, database));
