import { afterEach, expect, test, vi } from 'vitest';
import { arrivedInTime } from '#contract/attempt/attempt.ts';
import { createDraftStore } from '../draft/draft-store.ts';
import type { SaveAnswer } from '../draft/send-draft.ts';
import { FakeStorage } from '../draft/testing/fake-storage.ts';
import { saveAtDeadline } from './deadline-saves.ts';

const deadline = Date.UTC(2026, 10, 25, 19, 0);

afterEach(() => void vi.useRealTimers());

/** A machine whose clock and timers the test drives. */
function machine(nowMs: number) {
  vi.useRealTimers().useFakeTimers({ now: nowMs });
  const listeners = new Set<() => void>();
  return {
    clock: {
      now: () => Date.now(),
      subscribe(listener: () => void) {
        listeners.add(listener);
        return () => listeners.delete(listener);
      },
    },
    pass: (ms: number) => vi.advanceTimersByTimeAsync(ms),
    /** Simulates sleep: the clock jumps without firing any timer, and subscribers are notified. */
    sleep(ms: number) {
      vi.setSystemTime(Date.now() + ms);
      for (const listener of [...listeners]) listener();
    },
  };
}

function savesFrom(nowMs: number) {
  const on = machine(nowMs);
  const saves: number[] = [];
  const stop = saveAtDeadline(deadline, on.clock, () => saves.push(Date.now() - deadline));
  return { ...on, saves, stop };
}

test('the editor saves just before the deadline, at it, and once within the grace period', async () => {
  const { saves, pass } = savesFrom(deadline - 60_000);
  await pass(120_000);
  expect(saves).toEqual([-700, 0, 1500]);
});

test('the editor skips deadline saves that were due before the page opened', async () => {
  const { saves, pass } = savesFrom(deadline + 2_000);
  await pass(60_000);
  expect(saves).toEqual([]);
});

test('a machine that wakes within the grace period saves at once, but not after it', async () => {
  const within = savesFrom(deadline - 60_000);
  within.sleep(61_000);
  expect(within.saves).toEqual([1_000]);
  await within.pass(60_000);
  expect(within.saves).toEqual([1_000, 1_500]);
  const late = savesFrom(deadline - 60_000);
  late.sleep(70_000);
  await late.pass(60_000);
  expect(late.saves).toEqual([]);
});

test('the editor stops saving for a deadline that granted minutes have replaced', async () => {
  const { saves, pass, stop } = savesFrom(deadline - 60_000);
  stop();
  await pass(120_000);
  expect(saves).toEqual([]);
});

/**
 * Types a key every 90 ms from ten seconds before the deadline to five after it. Returns the text that reached the
 * server in time.
 */
async function typeThrough(answerOf: (sent: number) => SaveAnswer): Promise<string> {
  const on = machine(deadline - 10_000);
  let text = '';
  let revision = 0;
  let arrivedLast = '';
  const sends: string[] = [];
  const page = { server: null, work: { language: 'typescript', sources: {}, prose: null } } as const;
  const store = createDraftStore({ account: 'ada', attempt: 'one' }, page, {
    copyStorage: () => new FakeStorage(),
    restoreCopies: () => Promise.resolve(),
    livingTabs: { canTell: () => false, join: () => () => {}, list: () => Promise.resolve(new Set()) },
    askNewest: () => Promise.resolve({ kind: 'nothing', attempt: null }),
    async sendDraft(_, { content: { source } }) {
      const answer = answerOf(sends.push(source));
      await new Promise((arrive) => setTimeout(arrive, 100));
      if (answer.kind !== 'saved') return answer;
      if (arrivedInTime(new Date(deadline), new Date())) arrivedLast = source;
      return { ...answer, revision: (revision += 1) };
    },
  });
  await store.open();
  saveAtDeadline(deadline, on.clock, () => void store.flush());
  for (let typed = 0; typed * 90 < 15_000; typed += 1) {
    text += Date.now() <= deadline ? '.' : '!';
    store.writeSource('typescript', text);
    await on.pass(90);
  }
  return arrivedLast;
}
const saved: SaveAnswer = { kind: 'saved', revision: 0, savedAt: 0 };
/** 10 s before the deadline, a key every 90 ms. */
const keysInTime = Math.floor(10_000 / 90) + 1;

test('a learner who types through the last second without a pause has all of it submitted', async () => {
  const arrived = await typeThrough(() => saved);
  expect(arrived.replaceAll('!', '')).toBe('.'.repeat(keysInTime));
});

test('the last second’s typing is submitted even if the save at the deadline is lost', async () => {
  let lost = 0;
  const arrived = await typeThrough((sent) =>
    sent === 2 ? ((lost += 1), { kind: 'failed', trouble: { kind: 'unreachable' } }) : saved,
  );
  expect(lost).toBe(1);
  expect(arrived.replaceAll('!', '')).toBe('.'.repeat(keysInTime));
});
