// @slow
import { expect } from 'vitest';
import { testContentOf } from '#content/testing/content-contract.ts';

await testContentOf('idempotent-payments', ({ lanes, events }) => {
  // A payment and its retry, which doesn't charge again.
  expect(lanes?.filter((lane) => lane.startsWith('Request'))).toHaveLength(2);
  expect(events.filter(({ message }) => message?.type === 'create')).toHaveLength(1);
});
