import { etcd } from './etcd.ts';
import type { Machine, Product } from './installed.ts';
import { postgres } from './postgres.ts';
import { redis } from './redis.ts';
import { zookeeper } from './zookeeper.ts';

export type Family = 'election' | 'payments';

/**
 * The katas that have a real server. Their tests are known to pass on Linux with etcd 3.4.16 and 3.4.23, ZooKeeper
 * 3.8.0, PostgreSQL 18 and Redis 8.8.0.
 */
export const liveKatas: ReadonlyMap<string, { family: Family; product: Product }> = new Map([
  ['election-on-etcd', { family: 'election', product: etcd }],
  ['election-on-zookeeper', { family: 'election', product: zookeeper }],
  ['idempotent-payments', { family: 'payments', product: postgres }],
  ['payments-on-redis', { family: 'payments', product: redis }],
]);

/** For `npm run test:full`: a line for each server that its tests use, and for each that they must skip. */
export const serverLines = (machine: Machine): string[] =>
  [...liveKatas.values()].flatMap(({ product }) => {
    const found = product.find(machine);
    if (found.length === 0) return `Skipped the tests against a real ${product.name}. ${product.whyMissing(machine)}`;
    return found.map(({ name, path }) => `The tests against a real ${name} used ${path}.`);
  });
