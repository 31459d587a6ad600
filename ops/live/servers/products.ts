import { etcd } from './etcd.ts';
import type { Machine, Product } from './installed.ts';
import { zookeeper } from './zookeeper.ts';

/** The real server for each kata that has one. */
export const products: ReadonlyMap<string, Product> = new Map([
  ['election-on-etcd', etcd],
  ['election-on-zookeeper', zookeeper],
]);

/** For `npm run test:full`: a line for each server that its tests use, and for each that they must skip. */
export const serverLines = (machine: Machine): string[] =>
  [...products.values()].flatMap((product) => {
    const found = product.find(machine);
    if (found.length === 0) return `Skipped the tests against a real ${product.name}. ${product.whyMissing(machine)}`;
    return found.map(({ name, path }) => `The tests against a real ${name} used ${path}.`);
  });
