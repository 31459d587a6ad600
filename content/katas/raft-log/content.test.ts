// @slow
import { expect } from 'vitest';
import { testContentOf } from '#content/testing/content-contract.ts';

await testContentOf('raft-log', ({ nodes, events }) => {
  expect(nodes).toBe(3);
  const log = [
    { term: 1, command: 'a' },
    { term: 2, command: 'b' },
  ];
  for (const lane of [0, 1, 2])
    expect(events.findLast(({ node }) => node === lane)?.state).toMatchObject({ log, commitIndex: 2 });
});
