import { expect, test } from 'vitest';
import { createPageClock } from './server-clock.ts';

const start = Date.UTC(2026, 10, 23, 18);

/** A fake machine. The test sets its two clocks and the server's. */
function machine() {
  const at = { monotonicMs: 5_000, wallMs: start - 3_600_000, serverMs: start, reachable: true };
  const clock = createPageClock(start, {
    ask: () => Promise.resolve(at.reachable ? at.serverMs : null),
    ticks: () => ({ monotonicMs: at.monotonicMs, wallMs: at.wallMs }),
  });
  const pass = (ms: number) => {
    at.monotonicMs += ms;
    at.wallMs += ms;
    at.serverMs += ms;
  };
  return { at, clock, pass };
}
/** A sleep during which performance.now() stops, as it does on Linux and macOS. */
const sleep = (at: { wallMs: number; serverMs: number }, ms: number) => {
  at.wallMs += ms;
  at.serverMs += ms;
};
const settled = () => new Promise((resolve) => setImmediate(resolve));

test('the clock follows the server even if this machine is an hour slow', () => {
  const { clock, pass } = machine();
  pass(90_000);
  expect(clock.now()).toBe(start + 90_000);
});

test('the server’s first answer corrects the clock of a page that loaded slowly', async () => {
  const { at, clock } = machine();
  at.serverMs += 4_000;
  await clock.sync();
  expect(clock.now()).toBe(start + 4_000);
});

test('the clock asks the server again after a sleep that stopped the monotonic clock', async () => {
  const { at, clock, pass } = machine();
  await clock.sync();
  pass(1_000);
  expect(clock.now()).toBe(start + 1_000);
  at.wallMs += 600_000;
  at.serverMs += 600_000;
  clock.now();
  await settled();
  expect(clock.now()).toBe(start + 601_000);
});

test('changing the system time does not move the clock', async () => {
  const { at, clock, pass } = machine();
  await clock.sync();
  at.wallMs -= 86_400_000;
  pass(1_000);
  clock.now();
  await settled();
  expect(clock.now()).toBe(start + 1_000);
});

test('the clock keeps counting while the server is unreachable, and corrects itself afterwards', async () => {
  const { at, clock, pass } = machine();
  at.reachable = false;
  await Promise.all([clock.sync(), clock.sync()]);
  pass(1_000);
  expect(clock.now()).toBe(start + 1_000);
  at.reachable = true;
  at.serverMs += 500;
  await clock.sync();
  expect(clock.now()).toBe(start + 1_500);
});

test('an offline clock counts a sleep at once, even if the system time is an hour wrong', async () => {
  const { at, clock, pass } = machine();
  await clock.sync();
  at.reachable = false;
  pass(60_000);
  clock.now();
  sleep(at, 600_000);
  expect(clock.now()).toBe(start + 660_000);
  pass(1_000);
  await settled();
  expect(clock.now()).toBe(start + 661_000);
  sleep(at, 60_000);
  clock.now();
  pass(1_000);
  expect(clock.now()).toBe(start + 722_000);
});

test('a sleep counts only once if the monotonic clock runs through it', async () => {
  const { at, clock, pass } = machine();
  await clock.sync();
  at.reachable = false;
  pass(600_000);
  expect(clock.now()).toBe(start + 600_000);
});

test('subscribers hear of a sleep, even offline', async () => {
  const { at, clock, pass } = machine();
  await clock.sync();
  at.reachable = false;
  let told = 0;
  clock.subscribe(() => (told += 1));
  pass(1_000);
  sleep(at, 600_000);
  await clock.sync();
  expect(told).toBe(1);
});

test('time lost to an offline clock change returns once it is undone or the server answers', async () => {
  const { at, clock } = machine();
  await clock.sync();
  at.reachable = false;
  at.wallMs += 3_600_000;
  expect(clock.now()).toBe(start + 3_600_000);
  at.wallMs -= 3_600_000;
  expect(clock.now()).toBe(start);
  at.wallMs += 3_600_000;
  clock.now();
  await settled();
  at.reachable = true;
  await clock.sync();
  expect(clock.now()).toBe(start);
});

test('after waking online, the sleep is not added to the server’s answer', async () => {
  const { at, clock, pass } = machine();
  await clock.sync();
  pass(1_000);
  sleep(at, 600_000);
  await clock.sync();
  expect(clock.now()).toBe(start + 601_000);
});

test('a request is repeated if the machine slept during it', async () => {
  const at = { monotonicMs: 0, wallMs: 0, serverMs: start };
  let asked = 0;
  const clock = createPageClock(start, {
    async ask() {
      const said = at.serverMs;
      if ((asked += 1) === 1) sleep(at, 600_000);
      return said;
    },
    ticks: () => ({ monotonicMs: at.monotonicMs, wallMs: at.wallMs }),
  });
  await clock.sync();
  expect([asked, clock.now()]).toEqual([2, start + 600_000]);
});

test('the clock keeps asking the server until it is confirmed', async () => {
  const { at, clock, pass } = machine();
  at.reachable = false;
  await clock.sync();
  at.reachable = true;
  at.serverMs += 5_000;
  pass(9_999);
  clock.now();
  await settled();
  expect(clock.now()).toBe(start + 9_999);
  pass(1);
  clock.now();
  await settled();
  expect(clock.now()).toBe(start + 15_000);
});
