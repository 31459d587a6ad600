import { expect, test } from 'vitest';
import { choosePort } from './free-port.ts';

test('a site and its database never get the same port, although neither has bound its own yet', async () => {
  const ports = new Set<number>();
  for (let count = 0; count < 400; count += 1) ports.add(await choosePort());
  expect(ports.size).toBe(400);
});
