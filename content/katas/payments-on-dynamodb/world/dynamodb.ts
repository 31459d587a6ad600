/** DynamoDB, as the payments' world and rules see it. */
import { watchConduct } from '#content/families/payments/world/conduct-watch.ts';
import { startOf } from '#content/families/payments/world/schedule.ts';
import type { Store } from '#content/families/payments/world/store.ts';
import { type DynamoCall, readCall } from './arguments.ts';
import { type DynamoState, lateMsMax, service } from './service.ts';

const messages: Record<string, string> = {
  ConditionalCheckFailedException: 'The condition did not hold',
  ThrottlingException: 'The table is overloaded',
  TimeoutError: 'The table did not answer in time',
};

export const dynamodb: Store<DynamoState, DynamoCall> = {
  lane: 'DynamoDB',
  member: 'table',
  readable: false,
  service,
  initial: (schedule) => ({
    entries: [],
    latest: null,
    startMs: startOf(schedule),
    lateMs: schedule.troubles.some(({ kind }) => kind === 'prompt-deletion') ? 1 : lateMsMax,
    behind: schedule.troubles.find((one) => one.kind === 'stale-reads')?.writes ?? 0,
  }),
  functions: {
    getItem: { verb: 'read', signature: 'getItem(pk, { consistentRead? })', parameters: ['key', 'options'] },
    putItem: { verb: 'write', signature: 'putItem(item, { condition? })', parameters: ['item', 'options'] },
    updateItem: {
      verb: 'write',
      signature: 'updateItem(pk, { set?, remove? }, { condition? })',
      parameters: ['key', 'changes', 'options'],
    },
    deleteItem: { verb: 'remove', signature: 'deleteItem(pk, { condition? })', parameters: ['key', 'options'] },
  },
  read: readCall,
  watch: (runs) => watchConduct(runs, { knowsByCharge: true }),
  failure: (_, how) => (how === 'turned-away' ? 'ThrottlingException' : 'TimeoutError'),
  errorOf({ code, item }) {
    // The realm's prototypes are frozen, so `name` is defined rather than assigned.
    const error = Object.defineProperty(new Error(messages[code]), 'name', {
      value: code,
      writable: true,
      configurable: true,
      enumerable: true,
    });
    return item === undefined ? error : Object.assign(error, { item: JSON.parse(item) as unknown });
  },
  troubles: ['sent-twice', 'stale-reads', 'prompt-deletion'],
  phrases: { succeeds: 'succeeds', wasRefused: 'failed its condition', writesHadSucceeded: 'writes had taken effect' },
};
