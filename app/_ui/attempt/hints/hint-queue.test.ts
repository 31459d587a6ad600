import { expect, test } from 'vitest';
import { FakeStorage } from '#ui/draft/testing/fake-storage.ts';
import { attemptsWithHints, dropHint, queueHint, readHints } from './hint-queue.ts';
import { sendHints } from './send-hints.ts';

const owner = { account: 'ada', attempt: 'one' };

test('each opened hint is queued once and in order, per learner and attempt', () => {
  const storage = new FakeStorage();
  queueHint(storage, owner, { hint: 1, openedAt: 10 });
  queueHint(storage, owner, { hint: 2, openedAt: 20 });
  queueHint(storage, owner, { hint: 1, openedAt: 30 });
  queueHint(storage, { account: 'bob', attempt: 'two' }, { hint: 3, openedAt: 5 });
  expect(readHints(storage, owner)).toEqual([
    { hint: 1, openedAt: 10 },
    { hint: 2, openedAt: 20 },
  ]);
  expect(attemptsWithHints(storage, 'ada')).toEqual(['one']);
  dropHint(storage, owner, 1);
  dropHint(storage, owner, 2);
  expect(attemptsWithHints(storage, 'ada')).toEqual([]);
});

test('the hint queue ignores invalid data in storage', () => {
  const storage = new FakeStorage();
  for (const rubbish of ['', '{', '{}', '[{"hint":0,"openedAt":1}]', 'null']) {
    storage.setItem('quorum-dojo/hints/ada/one', rubbish);
    expect(readHints(storage, owner)).toEqual([]);
  }
});

test('hints stay queued while offline, and are then sent with their age', async () => {
  const storage = new FakeStorage();
  queueHint(storage, owner, { hint: 1, openedAt: 1_000 });
  queueHint(storage, { account: 'ada', attempt: 'over' }, { hint: 2, openedAt: 4_000 });
  const shelf = { storage, account: 'ada' };
  await sendHints(shelf, 9_000, () => Promise.reject(new TypeError('offline')));
  await sendHints(shelf, 9_000, async () => ({ kind: 'signed-out' }));
  expect(attemptsWithHints(storage, 'ada')).toEqual(['one', 'over']);

  const sent: object[] = [];
  const note = async (one: object) => ({ kind: sent.push(one) === 1 ? 'noted' : 'refused' });
  await sendHints(shelf, 10_000, note);
  expect(sent).toEqual([
    { attempt: 'one', hint: 1, openedMsAgo: 9_000 },
    { attempt: 'over', hint: 2, openedMsAgo: 6_000 },
  ]);
  expect(attemptsWithHints(storage, 'ada')).toEqual([]);
});

test('setting the system time back never dates a hint in the future', async () => {
  const storage = new FakeStorage();
  queueHint(storage, owner, { hint: 1, openedAt: 9_000 });
  const sent: object[] = [];
  await sendHints({ storage, account: 'ada' }, 1_000, async (one) => (sent.push(one), { kind: 'noted' }));
  expect(sent).toMatchObject([{ openedMsAgo: 0 }]);
});
