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
  { kata: 'election-on-etcd', minutes: 30, solution: 'session-context.go', told: 'KeepAliveOnce', signed: 'etcd.Env' },
  { kata: 'election-on-zookeeper', minutes: 30, solution: 'one-select.go', told: 'Campaign', signed: 'zk.Env' },
  { kata: 'payments-on-redis', minutes: 30, solution: 'set-and-get.go', told: 'HandlePayment', signed: 'redis.Env' },
  {
    kata: 'payments-on-dynamodb',
    minutes: 30,
    solution: 'conditional-put.go',
    told: 'HandlePayment',
    signed: 'dynamodb.Env',
  },
];

for (const walk of walks)
  test(`a learner takes ${walk.kata} in Go in every mode @go @full`, ({ signedIn, account, database }) =>
    walkEveryMode(walk, signedIn, account, database));
