import { expect, it } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import type { AttemptItem, WorkItem } from '#content/standing/work.ts';
import { analysis, attempt, into } from '#content/testing/work-items.ts';
import { summariseKata } from './kata-summary.ts';

const clocks = catalogue.find(({ slug }) => slug === 'logical-clocks')!;
const postmortem = catalogue.find(({ slug }) => slug === 'outage-postmortem')!;

/** Includes the attempts that hold this work, plus empty ones. */
const summary = (work: WorkItem[], now = new Date(), attempts: AttemptItem[] = [], kata = clocks) =>
  summariseKata(
    kata,
    { attempts: [...new Set([...work.flatMap((one) => one.attempt ?? []), ...attempts])], work },
    now,
  );

it('an attempt against the clock is running until its time is over', () => {
  const open = attempt('logical-clocks', 'timed', { end: null, endedAt: null });
  expect(summary([], into(open, 19), [open]).running).toBe(open);
  expect(summary([], into(open, 21), [open]).running).toBeNull();
  const practice = attempt('logical-clocks', 'practice', { end: null, endedAt: null });
  expect(summary([], into(practice, 1), [practice]).running).toBeNull();
});

it('only a text that an instructor will read awaits review', () => {
  const written = analysis(attempt('outage-postmortem', 'timed', { incident: 'a' }));
  const since = (item: WorkItem) => summary([item], written.at, [], postmortem).waitingSince;
  expect(since(written)).toBe(written.at);
  expect(since({ ...written, review: { kind: 'waiting', for: 'writer' } })).toBeNull();
});
