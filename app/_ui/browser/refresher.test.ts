import { expect, test } from 'vitest';
import { createRefresher } from './refresher.ts';

function setUp() {
  const network = { up: true };
  let asked = 0;
  let refreshed = 0;
  let timer: (() => void) | null = null;
  const refresher = createRefresher({
    isReachable: async () => ((asked += 1), network.up),
    refresh: () => void (refreshed += 1),
    after(_ms, work) {
      timer = work;
      return () => (timer = null);
    },
  });
  const settled = () => new Promise((resolve) => setImmediate(resolve));
  return {
    network,
    refresher,
    settled,
    counts: () => ({ asked, refreshed, waits: timer !== null }),
    ring: () => timer?.(),
  };
}

test('a page refreshes once when its server answers, however often it was asked to', async () => {
  const { refresher, settled, counts } = setUp();
  refresher.want();
  refresher.want();
  await settled();
  expect(counts()).toEqual({ asked: 1, refreshed: 1, waits: false });
});

test('an offline page stays, and tries again after a pause or when the connection returns', async () => {
  const { network, refresher, settled, counts, ring } = setUp();
  network.up = false;
  refresher.want();
  await settled();
  expect(counts()).toEqual({ asked: 1, refreshed: 0, waits: true });
  ring();
  await settled();
  expect(counts()).toEqual({ asked: 2, refreshed: 0, waits: true });
  network.up = true;
  refresher.tryNow();
  await settled();
  expect(counts()).toEqual({ asked: 3, refreshed: 1, waits: false });
  refresher.tryNow();
  await settled();
  expect(counts()).toMatchObject({ asked: 3, refreshed: 1 });
});

test('a closed page does not refresh', async () => {
  const { refresher, settled, counts } = setUp();
  refresher.want();
  refresher.stop();
  await settled();
  expect(counts()).toMatchObject({ refreshed: 0 });
});
