import { expect, test } from 'vitest';
import { brokenElections } from '../families/election/words/broken.ts';
import { brokenAnswers } from '../families/payments/words/broken-answers.ts';
import { brokenCalls } from '../families/payments/words/broken-calls.ts';
import { readRules } from '../kata-files/read-rules.ts';
import { broken as brokenOnEtcd } from '../katas/election-on-etcd/words/words.ts';
import { broken as brokenOnZooKeeper } from '../katas/election-on-zookeeper/words/words.ts';
import { store as table } from '../katas/idempotent-payments/words/words.ts';
import { brokenClocks } from '../katas/logical-clocks/words/broken.ts';
import { store as dynamodb } from '../katas/payments-on-dynamodb/words/words.ts';
import { store as redis } from '../katas/payments-on-redis/words/words.ts';
import { brokenRoles } from '../katas/raft-election/words/broken-roles.ts';
import { brokenTerms } from '../katas/raft-election/words/broken-terms.ts';
import { brokenTiming } from '../katas/raft-election/words/broken-timing.ts';
import { brokenLogs } from '../katas/raft-log/words/broken.ts';

const worded = {
  'logical-clocks': [brokenClocks],
  'raft-election': [brokenRoles, brokenTerms, brokenTiming],
  'raft-log': [brokenLogs],
  'idempotent-payments': [brokenAnswers, brokenCalls, table.breaches],
  'payments-on-redis': [brokenAnswers, brokenCalls, redis.breaches],
  'payments-on-dynamodb': [brokenAnswers, brokenCalls, dynamodb.breaches],
  'election-on-etcd': [brokenElections, brokenOnEtcd],
  'election-on-zookeeper': [brokenElections, brokenOnZooKeeper],
};

/** These rules need no label: the actual and expected vectors say it all, or nothing runs. */
const needNone = [
  'only-own-entry-moves',
  'own-entry-counts-events',
  'schema-is-a-valid-table',
  'handler-under-30-lines',
];

test('every rule has a label for the event that breaks it, and every label has a rule', async () => {
  const rules = await readRules();
  for (const [kata, words] of Object.entries(worded)) {
    const ids = rules[kata]!.map(({ id }) => id).filter((id) => !needNone.includes(id));
    expect(words.flatMap((one) => Object.keys(one)).toSorted(), kata).toEqual(ids.toSorted());
  }
});
