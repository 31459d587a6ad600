import { expect, test } from 'vitest';
import { liveServers } from '#contract/command/live-servers.ts';
import { liveKatas } from './products.ts';

test('the site mentions live for exactly the katas that have it', () => {
  expect(liveServers).toEqual(new Map([...liveKatas].map(([kata, { product }]) => [kata, product.name])));
});
