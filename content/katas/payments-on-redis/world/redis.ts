/** Redis, as the payments' world and rules see it. */
import { watchConduct } from '#content/families/payments/world/conduct-watch.ts';
import type { Store } from '#content/families/payments/world/store.ts';
import { readCall, type RedisCall } from './arguments.ts';
import { emptyRedis, type Promotion, type RedisState, service } from './service.ts';

export const redis: Store<RedisState, RedisCall | Promotion> = {
  lane: 'Redis',
  member: 'redis',
  readable: false,
  service,
  initial: () => emptyRedis,
  functions: {
    set: {
      verb: 'write',
      signature: 'set(key, value, { NX?, XX?, IFEQ?, PX?, KEEPTTL?, GET? })',
      parameters: ['key', 'value', 'options'],
    },
    get: { verb: 'read', signature: 'get(key)', parameters: ['key'] },
    del: { verb: 'remove', signature: 'del(key)', parameters: ['key'] },
    delex: { verb: 'remove', signature: 'delex(key, { IFEQ })', parameters: ['key', 'options'] },
    pexpire: { verb: 'write', signature: 'pexpire(key, milliseconds)', parameters: ['key', 'milliseconds'] },
    pttl: { verb: 'read', signature: 'pttl(key)', parameters: ['key'] },
  },
  read: readCall,
  watch: (runs) => watchConduct(runs, { knowsByCharge: false }),
  // A full Redis still reads and deletes.
  failure: (name, how) => (how !== 'turned-away' ? 'UNAVAILABLE' : name === 'set' ? 'OOM' : null),
  errorOf: ({ code }) =>
    Object.assign(new Error(code === 'OOM' ? 'Redis is out of memory' : 'The connection to Redis broke'), { code }),
  troubles: ['failover'],
  failover: (writes) => ({ name: 'failover', key: '', writes }),
  phrases: {
    succeeds: 'has set the key',
    wasRefused: 'changed nothing',
    writesHadSucceeded: 'writes had taken effect',
  },
};
