import { expect, test } from 'vitest';
import { parsePsTime, readUsage } from './process-usage.ts';

test('this process’s usage agrees with Node’s own figures', async () => {
  const cpuMs = () => (({ user, system }) => (user + system) / 1_000)(process.cpuUsage());
  const before = cpuMs();
  const usage = await readUsage(process.pid);
  const after = cpuMs();
  const rssMib = process.memoryUsage.rss() / 1_048_576;
  expect(usage!.residentMib).toBeGreaterThan(rssMib * 0.8);
  expect(usage!.residentMib).toBeLessThan(rssMib * 1.2);
  // The kernel rounds user and system time down to a tick each.
  const tickMs = 10;
  expect(usage!.cpuMs).toBeGreaterThan(before - 2 * tickMs - 1);
  expect(usage!.cpuMs).toBeLessThan(after + 1);
});

test('a process that is gone has no usage', async () => {
  expect(await readUsage(0x7fff_fffe)).toBeUndefined();
});

test.each([
  ['00:01', 1],
  ['0:01.50', 1.5],
  ['01:02:03', 3_723],
  ['2-00:00:01', 172_801],
])('the judge reads the time %s from ps as %d seconds', (text, seconds) => {
  expect(parsePsTime(text)).toBe(seconds);
});
