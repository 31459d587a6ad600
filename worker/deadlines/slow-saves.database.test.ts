/** Saves that arrive in time, but reach the database after the deadline's worker or after a later save. @slow */
import { randomUUID } from 'node:crypto';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { graceMs } from '#contract/attempt/attempt.ts';
import { jobQueue } from '#contract/job/queue.ts';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { sessionFor, withServerDatabase } from '#server/testing/database.ts';
import { examMinute } from '#server/testing/exam.ts';
import { start } from '#server/work/attempt/requests.ts';
import { answerDraftSave } from '#server/work/draft/requests.ts';
import { saveDraft } from '#server/work/draft/save.ts';
import { dueExam } from '#server/work/exam/testing/candidate.ts';
import { after, expireAt, kata, queue, submissionsOf, submit, text, timed } from '../testing/timed-attempts.ts';

withServerDatabase();

const headers = { 'sec-fetch-site': 'same-origin', 'content-type': 'application/json' };
const tab = randomUUID();
const late = graceMs + 1;
const incident = 'github-2018-10-21';

/** All times are ms from the deadline. */
async function begin(over: object = {}) {
  const { actor, id } = await timed(over);
  const { deadlineAt } = await database().attempt.findUniqueOrThrow({ where: { id } });
  const at = (ms: number) => after(deadlineAt!, ms);
  const draftOf = (base: number, source: string, more: object) => ({
    tab,
    base,
    language: 'typescript',
    source,
    ...more,
  });
  return {
    actor,
    id,
    at,
    route(ms: number, base: number, source: string, more = {}) {
      const body = JSON.stringify(draftOf(base, source, more));
      const request = new Request('http://dojo.test/', { method: 'PUT', headers, body });
      return withClock(at(ms), () => answerDraftSave(sessionFor(actor), { attempt: id }, request));
    },
    /** It arrives at `ms`, and gets the lock at `lockedMs`. */
    lock: (ms: number, base: number, source: string, more = {}, lockedMs = 60_000) =>
      withClock(at(lockedMs), () => saveDraft(actor, { attempt: id }, draftOf(base, source, more), at(ms))),
    expire: () => expireAt(at(late), id),
    submitted: async () => (await submissionsOf(id)).map(text),
    writings: () => database().writing.findMany({ where: { attemptId: id }, orderBy: { createdAt: 'asc' } }),
  };
}

describe.each(['route', 'lock'] as const)('through the %s', (path) => {
  it.each([-500, 0, graceMs])('a save at %i ms is judged although the attempt expired first', async (ms) => {
    const { [path]: save, id, at, expire, submitted } = await begin();
    await save(-9000, 0, 'older');
    await expire();
    await save(ms, 1, 'last');
    await save(ms, 1, 'last');
    await save(late, 2, 'overtime');
    expect(await submitted()).toEqual(['older', 'last']);
    const row = (await submissionsOf(id))[1]!;
    expect(row).toMatchObject({ by: 'deadline', createdAt: at(0) });
    expect(await (await queue()).getJobById(jobQueue, row.id)).toMatchObject({ state: 'created' });
  });

  it.each([
    ['argument', { kata: 'idempotent-payments' }, 'code', (argument: string) => ({ argument })],
    [
      'analysis',
      { kata: 'outage-postmortem', incident },
      '',
      (answer: string) => ({ incident, answers: Array(6).fill(answer), quotation: '', concepts: [] }),
    ],
  ])('the reviewer gets only the last %s that arrived in time', async (_kind, over, code, proseOf) => {
    const { [path]: save, at, expire, submitted, writings } = await begin(over);
    await save(-9000, 0, code, { prose: proseOf('older') });
    await expire();
    await save(-500, 1, code, { prose: proseOf('last '.repeat(80)) });
    await save(late, 2, code, { prose: proseOf('overtime') });
    const rows = await writings();
    expect(rows).toMatchObject([{ complete: true, createdAt: at(0) }]);
    expect(text({ source: rows[0]!.text })).toContain('last last');
    expect(await submitted()).toEqual(code ? [code] : []);
  });
});

it('a slow save becomes a new version if the older text has been reviewed', async () => {
  const { actor, at, lock, expire, writings } = await begin({ kata: 'idempotent-payments' });
  await lock(-9000, 0, '', { prose: { argument: 'older' } });
  await expire();
  const older = (await writings())[0]!;
  const review = { outcome: 'accepted', selfAssessed: true, marks: {}, remarks: [], reasons: '' } as const;
  await database().review.create({
    data: { ...review, writingId: older.id, reviewerId: actor.id, createdAt: at(late) },
  });
  await lock(-500, 1, '', { prose: { argument: 'the last one' } });
  expect(await writings()).toMatchObject([older, { words: 3, createdAt: at(1) }]);
});

it('a slow save of an unfinished argument leaves the finished one in place', async () => {
  const { lock, expire, writings } = await begin({ kata: 'idempotent-payments' });
  await lock(-9000, 0, '', { prose: { argument: 'older '.repeat(50) } });
  await expire();
  await lock(-500, 1, '', { prose: { argument: 'older '.repeat(49) } });
  expect(await writings()).toMatchObject([{ words: 50, complete: true }]);
});

it('a slow save submits nothing if the learner submitted after it', async () => {
  const { actor, at, lock, expire, submitted } = await begin();
  await submit(actor, at(-100), 'by hand');
  await expire();
  await lock(-500, 0, 'earlier');
  expect(await submitted()).toEqual(['by hand']);
});

it('a slow save counts although the next attempt has begun', async () => {
  const { actor, at, lock, expire, submitted } = await begin();
  await expire();
  await withClock(at(9000), () => start(actor, { kata, mode: 'timed' }));
  await lock(-500, 0, 'last');
  expect(await lock(late, 1, 'overtime')).toMatchObject({ kind: 'ended' });
  expect(await submitted()).toEqual(['last']);
});

const ordersOf = <T>(items: T[]): T[][] =>
  items.length < 2
    ? [items]
    : items.flatMap((item, at) => ordersOf(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));

// An editor that gets no answer sends its newest text again, on the same base.
it('the last timely save is judged, in whichever order the database takes it, its retries and the deadline', async () => {
  for (const order of ordersOf(['earlier', 'last', 'overtime', 'deadline'] as const)) {
    const { lock, expire, submitted } = await begin();
    const arrivals = { earlier: -13_000, last: -500, overtime: 12_000 };
    for (const step of order) await (step === 'deadline' ? expire() : lock(arrivals[step], 0, step));
    expect((await submitted()).join(), order.join()).toMatch(/^(earlier,)?last$/);
  }
});

it('an undo is judged, in whichever order the database takes it, the undone save and the deadline', async () => {
  for (const order of ordersOf(['undone', 'right', 'deadline'] as const)) {
    const { lock, expire, submitted } = await begin();
    await lock(-20_000, 0, 'right');
    const arrivals = { undone: -13_000, right: -500 };
    for (const step of order) await (step === 'deadline' ? expire() : lock(arrivals[step], 1, step));
    expect((await submitted()).join(), order.join()).toMatch(/^(right|undone,right|right,undone)$/);
  }
});

// The editor could answer a conflict only after the grace period.
it.each([0, graceMs])('the last timely save is judged if the database comes back at %i ms', async (lockedMs) => {
  const { lock, expire, submitted } = await begin();
  await lock(-13_000, 0, 'earlier', {}, lockedMs);
  await lock(-500, 0, 'last', {}, lockedMs);
  await expire();
  expect(await submitted()).toEqual(['last']);
});

it.each(['last', 'overtime'])(
  'a late save of “%s” stays the editor’s draft if it overtook a timely one',
  async (source) => {
    const { id, at, lock, expire, submitted } = await begin();
    await lock(-9000, 0, 'older');
    await lock(12_000, 1, source);
    await lock(-500, 1, 'last');
    await expire();
    expect(await submitted()).toEqual(['last']);
    const drafts = await database().draft.findMany({ where: { attemptId: id }, orderBy: { revision: 'asc' } });
    expect(drafts.map(text)).toEqual(['older', 'last', source]);
    expect(drafts[2]!.savedAt).toEqual(at(12_000));
  },
);

it('a slow save from a stale tab does not displace the last draft', async () => {
  const { lock, expire, submitted } = await begin();
  await lock(-9000, 0, 'last');
  await expire();
  expect(await lock(-500, 0, 'stale', { tab: randomUUID() })).toMatchObject({ kind: 'diverged' });
  expect(await submitted()).toEqual(['last']);
});

it('a slow save from another tab counts if it continues the last timely draft', async () => {
  const { lock, expire, submitted } = await begin();
  await lock(-9000, 0, 'older');
  await lock(12_000, 1, 'overtime');
  await lock(-500, 1, 'last', { tab: randomUUID() });
  await expire();
  expect(await submitted()).toEqual(['last']);
});

describe('saves that the database failed', () => {
  const due: (() => unknown)[] = [];

  // Fake timers would not wait for a retry's writes, so the test catches the retry and calls it.
  beforeEach(() => {
    const log = vi.spyOn(console, 'error').mockReturnValue();
    const real = setTimeout;
    const timers = vi.spyOn(globalThis, 'setTimeout').mockImplementation((run, ms, ...rest) => {
      if (ms !== 2000) return real(run, ms, ...rest);
      due.push(run);
      return real(() => {}, 0);
    });
    return () => {
      timers.mockRestore();
      log.mockRestore();
    };
  });

  async function retry(): Promise<void> {
    for (const run of due.splice(0)) await withClock(new Date('2026-03-02T00:00:00Z'), run);
  }

  async function duringOutage(work: () => Promise<unknown>): Promise<void> {
    await database().$executeRaw`alter table "Draft" add constraint refuse_all check (false) not valid`;
    await work().finally(() => database().$executeRaw`alter table "Draft" drop constraint refuse_all`);
  }

  it('a timely save that the database failed is judged once the database is back', async () => {
    const { route, expire, submitted } = await begin();
    await duringOutage(async () => {
      expect((await route(-500, 0, 'last')).status).toBe(503);
      expect((await route(late, 0, 'overtime')).status).toBe(503);
      await expire();
      await retry();
    });
    await retry();
    expect(await submitted()).toEqual(['last']);
  });

  it.each(['before', 'after'])('an exam’s held save is judged if it is written %s the expiry', async (when) => {
    const { ada } = await dueExam();
    const { id } = await ada.sit(0);
    await duringOutage(() => ada.save(29.9, id, 0, 'last'));
    if (when === 'before') await retry();
    await expireAt(examMinute(31), id);
    await retry();
    expect((await submissionsOf(id)).map(text)).toEqual(['last']);
  });

  it('every attempt gets its last held save, even if others save after the outage', async () => {
    const [first, second, third] = await Promise.all([begin(), begin(), begin()]);
    await duringOutage(async () => {
      await first.route(-900, 0, 'older');
      await first.route(-800, 0, 'first');
      await second.route(-700, 0, 'second');
    });
    await third.route(-100, 0, 'third');
    for (const { expire } of [first, second]) await expire();
    await retry();
    expect(await first.submitted()).toEqual(['first']);
    expect(await second.submitted()).toEqual(['second']);
  });

  it.each([
    ['an earlier save', -900, {}],
    ['a save in overtime', late, {}],
    ['a refused save', -100, { base: -1 }],
  ])('a held save is still judged after %s', async (_what, ms, more) => {
    const { route, expire, submitted } = await begin();
    await duringOutage(() => route(-500, 0, 'last'));
    await route(ms, 0, 'other', more);
    await retry();
    await expire();
    expect(await submitted()).toEqual(['last']);
  });

  it('the site holds 2 MiB of saves for each account', async () => {
    const [greedy, modest] = await Promise.all([begin(), begin()]);
    await duringOutage(async () => {
      for (let count = 0; count < 8; count += 1) await greedy.route(late, 0, 'x'.repeat(256 * 1024));
      for (const { route } of [greedy, modest]) await route(-500, 0, 'last');
    });
    await retry();
    for (const { expire } of [greedy, modest]) await expire();
    expect(await greedy.submitted()).toEqual([]);
    expect(await modest.submitted()).toEqual(['last']);
  });
});
