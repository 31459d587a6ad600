import { expect } from 'vitest';
import { testContentOf } from '#content/testing/content-contract.ts';

await testContentOf('logical-clocks', ({ nodes, events }) => {
  // Three processes, each of which both sends and receives.
  const having = (kind: string) => new Set(events.filter((event) => event.kind === kind).map(({ node }) => node)).size;
  expect([nodes, having('send'), having('receive')]).toEqual([3, 3, 3]);
});
