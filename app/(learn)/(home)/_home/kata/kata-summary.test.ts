import { describe, expect, it } from 'vitest';
import type { AttemptItem, WorkItem } from '#content/standing/work.ts';
import { accepted, allOpen, analysis, attempt, into, returned, submission } from '#content/testing/work-items.ts';
import { summariseKata } from './kata-summary.ts';

const clocks = allOpen.find(({ slug }) => slug === 'logical-clocks')!;
const postmortem = allOpen.find(({ slug }) => slug === 'outage-postmortem')!;
const minuteMs = 60_000;
const dayMs = 24 * 60 * minuteMs;
const daysAfter = ({ startedAt }: AttemptItem, days: number) => new Date(startedAt.getTime() + days * dayMs);

/** Includes the attempts that hold this work, plus empty ones. */
const summary = (work: WorkItem[], now = new Date(), attempts: AttemptItem[] = [], kata = clocks) =>
  summariseKata(
    kata,
    { attempts: [...new Set([...work.flatMap((one) => one.attempt ?? []), ...attempts])], work },
    now,
  );

it('an untouched kata has an empty summary and is not due', () => {
  expect(summary([])).toEqual({
    attempts: 0,
    passed: 0,
    solved: false,
    inPart: false,
    bestMs: null,
    running: null,
    waitingSince: null,
    lastAt: null,
    again: { kind: 'never' },
  });
});

describe('a given-up attempt', () => {
  const now = new Date();
  const practised = submission(attempt('logical-clocks', 'practice', { end: 'abandoned' }));
  it.each(['passed', 'failed', 'crashed'] as const)('a given-up attempt changes nothing, although it %s', (outcome) => {
    for (const mode of ['timed', 'from-memory'] as const) {
      const givenUp = submission(attempt('logical-clocks', mode, { end: 'abandoned' }), { outcome });
      expect(summary([practised, givenUp], now)).toEqual(summary([practised], now));
    }
  });
  it('abandoned practice keeps its pass, and does not count as a failure without one', () => {
    expect(summary([practised])).toMatchObject({ passed: 1, again: { kind: 'scheduled' } });
    expect(summary([{ ...practised, outcome: 'failed' }]).again).toEqual({ kind: 'never' });
  });
});

describe('the personal best', () => {
  it('the personal best is the fastest pass that counts, never practice or overtime', () => {
    const [slow, quick] = [attempt('logical-clocks', 'timed'), attempt('logical-clocks', 'from-memory')];
    const work = [
      submission(slow, { at: into(slow, 15) }),
      submission(quick, { at: into(quick, 12.5) }),
      submission(attempt('logical-clocks', 'practice'), { usedMs: 1000 }),
      submission(attempt('logical-clocks', 'timed'), { usedMs: 2000, outcome: 'failed' }),
    ];
    expect(summary(work).bestMs).toBe(12.5 * minuteMs);
  });
});

it('the summary counts timed attempts, and practice that has a submission', () => {
  const work = [submission(attempt('logical-clocks', 'timed')), submission(attempt('logical-clocks', 'practice'))];
  const empty = [attempt('logical-clocks', 'from-memory'), attempt('logical-clocks', 'practice')];
  expect(summary(work, new Date(0), empty).attempts).toBe(3);
});

it('a whole pass opens the solutions even if it follows a partial pass', () => {
  const started = attempt('logical-clocks', 'from-memory');
  const late = submission(started, { at: new Date(started.deadlineAt!.getTime() + minuteMs) });
  expect(summary([submission(started, { part: 'process' }), late])).toMatchObject({ solved: true, inPart: false });
});

it('a quick partial pass sets no best time, opens no solutions and does not delay the repetition', () => {
  const started = attempt('logical-clocks', 'from-memory');
  const part = summary([submission(started, { part: 'process', usedMs: minuteMs })], started.startedAt);
  expect(part).toMatchObject({ passed: 1, solved: false, inPart: true, bestMs: null });
  expect(part.again).toEqual(summary([submission(started, { usedMs: 15 * minuteMs })], started.startedAt).again);
});

describe('repetition', () => {
  it('a kata is due again some days after a pass', () => {
    const started = attempt('logical-clocks', 'timed');
    const { again } = summary([submission(started)], daysAfter(started, 1));
    expect(again).toMatchObject({ kind: 'scheduled', due: false });
    expect(summary([submission(started)], daysAfter(started, 20)).again).toMatchObject({ due: true });
  });
  it('a kata comes back sooner after a worse attempt', () => {
    const dueAt = (...more: Parameters<typeof submission>[1][]) => {
      const started = attempt('logical-clocks', 'timed');
      const { again } = summary(more.map((one) => submission(started, one)));
      return again.kind === 'scheduled' ? again.intervalDays : null;
    };
    const [quick, slow, failed] = [
      dueAt({ usedMs: 5 * minuteMs }),
      dueAt({ usedMs: 15 * minuteMs }),
      dueAt({ outcome: 'failed' }),
    ];
    expect(quick).toBeGreaterThan(slow!);
    expect(slow).toBeGreaterThan(failed!);
  });
  it('an undecided attempt, or one that the judge failed on, schedules no repetition', () => {
    const open = attempt('logical-clocks', 'timed', { end: null, endedAt: null });
    expect(summary([submission(open, { outcome: 'failed' })]).again).toEqual({ kind: 'never' });
    const ours = attempt('logical-clocks', 'timed');
    expect(summary([submission(ours, { outcome: 'internal-error' })]).again).toEqual({ kind: 'never' });
  });
});

it('an attempt against the clock is running until its time is over', () => {
  const open = attempt('logical-clocks', 'timed', { end: null, endedAt: null });
  expect(summary([], into(open, 19), [open]).running).toBe(open);
  expect(summary([], into(open, 21), [open]).running).toBeNull();
  const practice = attempt('logical-clocks', 'practice', { end: null, endedAt: null });
  expect(summary([], into(practice, 1), [practice]).running).toBeNull();
});

it('accepted prose counts as passed, returned prose does not, and unreviewed prose waits', () => {
  const started = (incident: string) => attempt('outage-postmortem', 'timed', { incident });
  const [one, two, three] = [started('a'), started('b'), started('c')];
  const work = [analysis(one, { review: accepted }), analysis(two, { review: returned }), analysis(three)];
  const said = summary(work, new Date(), [], postmortem);
  expect(said).toMatchObject({
    attempts: 3,
    passed: 1,
    bestMs: 20 * minuteMs,
    waitingSince: work[2]!.at,
  });
});
