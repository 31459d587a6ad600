/** Redis as a service: strings with a time to live, and a replica that may be up to a second behind. */
import { entryOf, expiring, replicaOf, type Replicated, written } from '#content/families/payments/world/entries.ts';
import { type Entry, resolvesTo, type StoreService } from '#content/families/payments/world/store-service.ts';
import type { RedisCall } from './arguments.ts';

export type RedisState = Replicated<Entry>;

/** Promotes a replica that lacks up to `writes` of the latest writes. It concerns every key. */
export interface Promotion {
  name: 'failover';
  key: '';
  writes: number;
}

const lagMsMax = 1_000;

export const emptyRedis: RedisState = { entries: [], latest: null };

export const service: StoreService<RedisState, RedisCall | Promotion> = {
  ...expiring,
  apply(state, call, { now }) {
    const { key } = call;
    const entry = entryOf(state.entries, key);
    const answers = (value: unknown, refused = false) => ({ state, answer: { outcome: resolvesTo(value), refused } });
    const writes = (after: Entry | null, value: unknown) => ({
      state: written(state, entry, after, now),
      answer: { outcome: resolvesTo(value), refused: false },
    });
    switch (call.name) {
      case 'get':
        return answers(entry?.text ?? null);
      case 'pttl':
        return answers(!entry ? -2 : entry.expiresAt === Infinity ? -1 : Math.ceil(entry.expiresAt - now));
      case 'set': {
        const { NX, XX, IFEQ, PX, KEEPTTL, GET } = call.options;
        const old = entry?.text ?? null;
        if ((NX && entry) || (XX && !entry) || (IFEQ !== undefined && IFEQ !== old))
          return answers(GET ? old : null, true);
        const expiresAt = KEEPTTL && entry ? entry.expiresAt : now + (PX ?? Infinity);
        return writes({ key, text: call.value, expiresAt }, GET ? old : 'OK');
      }
      case 'del':
        return writes(null, entry ? 1 : 0);
      case 'delex':
        return entry?.text === call.expected ? writes(null, 1) : answers(0, true);
      case 'pexpire':
        return entry ? writes(call.ms > 0 ? { ...entry, expiresAt: now + call.ms } : null, 1) : answers(0, true);
      case 'failover': {
        const { entries, lacks } = replicaOf(state, call.writes, now - lagMsMax);
        const promoted = lacks === 0 ? state : expiring.expire({ entries, latest: null }, now).state;
        return { state: promoted, answer: { outcome: resolvesTo(), undone: lacks } };
      }
    }
  },
};
