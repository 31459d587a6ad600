/** This kata's store, as the payments' world and rules see it. */
import type { Store } from '#content/families/payments/world/store.ts';
import { readCall, type TableCall } from './arguments.ts';
import { watchRecords } from './record-watch.ts';
import { service, type TableState } from './service.ts';

export const table: Store<TableState, TableCall> = {
  lane: 'Store',
  member: 'store',
  readable: true,
  service,
  initial: () => ({ entries: [] }),
  functions: {
    insert: { verb: 'add', signature: 'insert(key, record, { ttlMs })', parameters: ['key', 'record', 'options'] },
    get: { verb: 'read', signature: 'get(key)', parameters: ['key'] },
    update: { verb: 'write', signature: 'update(key, changes, expected?)', parameters: ['key', 'record', 'options'] },
    delete: { verb: 'remove', signature: 'delete(key)', parameters: ['key'] },
  },
  read: readCall,
  watch: watchRecords,
  failure: () => 'STORE_UNAVAILABLE',
  errorOf: ({ code }) => Object.assign(new Error('The store is unavailable'), { code }),
  troubles: [],
  phrases: {
    succeeds: 'resolves to true',
    wasRefused: 'resolved to false',
    writesHadSucceeded: 'insert or update calls had resolved to true',
  },
};
