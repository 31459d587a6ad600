import { expect, test } from 'vitest';
import { choosePort } from './free-port.ts';

test('no free port is handed out twice, even before it is bound', async () => {
  const ports = new Set<number>();
  for (let count = 0; count < 400; count += 1) ports.add(await choosePort());
  expect(ports.size).toBe(400);
});
