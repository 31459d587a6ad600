import { describe, expect, it } from 'vitest';
import { keptPerMinute, mergedUnsavedMs, replaces, type MergeContext, type Saved } from './revisions.ts';

const at = (seconds: number): Date => new Date(Date.UTC(2026, 2, 1, 10) + seconds * 1000);
const saved = (seconds: number, over: Partial<Saved> = {}): Saved => ({
  tab: 'a',
  language: 'typescript',
  bytes: 1000,
  fits: true,
  savedAt: at(seconds),
  atOnce: false,
  unsavedMs: 1000,
  ...over,
});
const surroundings: MergeContext = { since: at(0), lastSubmissionAt: null, deadlineAt: null, fullSince: null };

describe('continued typing', () => {
  it('a revision replaces the last one if the same tab kept typing within half a minute', () => {
    expect(replaces(saved(12), saved(10), surroundings)).toBe(true);
    expect(replaces(saved(39.999), saved(10), surroundings)).toBe(true);
  });
});

describe('a minute that is full of revisions', () => {
  const full: MergeContext = { ...surroundings, fullSince: at(5) };

  it('at the limit per minute, a revision replaces the last one even from another tab', () => {
    const over = [{ tab: 'b' }, { language: 'javascript' }, { bytes: 1 }, { atOnce: true }];
    for (const one of over) expect(replaces(saved(12, one), saved(10), full)).toBe(true);
    expect(replaces(saved(64.999, { tab: 'b' }), saved(10), full)).toBe(true);
    expect(replaces(saved(65, { tab: 'b' }), saved(10), full)).toBe(false);
  });
  it('the limit on revisions per minute spares the draft that the deadline submits', () => {
    expect(replaces(saved(11.001), saved(11), { ...full, deadlineAt: at(8) })).toBe(false);
  });
  it('a paste still counts as one when its revision is merged with typing', () => {
    const paste = saved(10, { atOnce: true, unsavedMs: 800 });
    const typed = saved(12, { unsavedMs: 50_000 });
    expect(mergedUnsavedMs(typed, paste)).toBe(800);
    expect(mergedUnsavedMs(paste, typed)).toBe(800);
    expect(mergedUnsavedMs(saved(12), saved(10))).toBe(2000);
  });
});

describe('revisions that stay apart', () => {
  it('two revisions are both kept if they are half a minute apart', () => {
    expect(replaces(saved(40), saved(10), surroundings)).toBe(false);
  });
  it('two revisions are both kept if another tab wrote', () => {
    expect(replaces(saved(12, { tab: 'b' }), saved(10), surroundings)).toBe(false);
  });
  it('two revisions are both kept if the language changed', () => {
    expect(replaces(saved(12, { language: 'javascript' }), saved(10), surroundings)).toBe(false);
  });
  it('two revisions are both kept if there was a submission since the older one', () => {
    expect(replaces(saved(12), saved(10), { ...surroundings, lastSubmissionAt: at(10) })).toBe(false);
    expect(replaces(saved(12), saved(10), { ...surroundings, lastSubmissionAt: at(11) })).toBe(false);
    expect(replaces(saved(12), saved(10), { ...surroundings, lastSubmissionAt: at(9) })).toBe(true);
  });
  it('two revisions are both kept if only the older one was in time, because the deadline submits it', () => {
    const deadlineAt = at(8);
    expect(replaces(saved(11.001), saved(11), { ...surroundings, deadlineAt })).toBe(false);
    expect(replaces(saved(11), saved(9), { ...surroundings, deadlineAt })).toBe(true);
    expect(replaces(saved(14), saved(12), { ...surroundings, deadlineAt })).toBe(true);
  });
  it('two revisions are both kept if either looks pasted', () => {
    expect(replaces(saved(12, { atOnce: true }), saved(10), surroundings)).toBe(false);
    expect(replaces(saved(12), saved(10, { atOnce: true }), surroundings)).toBe(false);
  });
  it('two revisions are both kept if most of the text is gone', () => {
    expect(replaces(saved(12, { bytes: 499 }), saved(10), surroundings)).toBe(false);
    expect(replaces(saved(12, { bytes: 500 }), saved(10), surroundings)).toBe(true);
  });
});

it('an hour of typing without a pause leaves a draft for every half minute', () => {
  const kept: Saved[] = [];
  for (let seconds = 2; seconds <= 3600; seconds += 2) {
    const newer = saved(seconds);
    const before = kept.at(-2);
    const older = kept.at(-1);
    if (older && replaces(newer, older, { ...surroundings, since: before?.savedAt ?? at(0) })) kept.pop();
    kept.push(newer);
  }
  expect(kept.length).toBeGreaterThanOrEqual(110);
  expect(kept.length).toBeLessThanOrEqual(121);
  for (let index = 1; index < kept.length; index += 1)
    expect(kept[index]!.savedAt.getTime() - kept[index - 1]!.savedAt.getTime()).toBeLessThanOrEqual(32_000);
});

it('forty saves a second from new tabs leave ten drafts a minute, including the last', () => {
  const kept: Saved[] = [];
  for (let seconds = 0; seconds < 300; seconds += 0.025) {
    const newer = saved(seconds, { tab: String(seconds) });
    const before = kept.at(-2);
    const older = kept.at(-1);
    const fullSince = kept.at(-keptPerMinute)?.savedAt ?? null;
    if (older && replaces(newer, older, { ...surroundings, since: before?.savedAt ?? at(0), fullSince })) kept.pop();
    kept.push(newer);
  }
  expect(kept.at(-1)!.savedAt).toEqual(at(299.975));
  expect(kept.length).toBeLessThanOrEqual(5 * keptPerMinute);
  for (const [index, { savedAt }] of kept.entries())
    expect(savedAt.getTime() - (kept[index - keptPerMinute]?.savedAt.getTime() ?? 0)).toBeGreaterThanOrEqual(60_000);
});

it('the history keeps the last revision that could be submitted, even if the minute is full', () => {
  const full: MergeContext = { ...surroundings, fullSince: at(5) };
  expect(replaces(saved(12, { fits: false }), saved(10), full)).toBe(false);
  expect(replaces(saved(12, { fits: false }), saved(10, { fits: false }), full)).toBe(true);
  expect(replaces(saved(12), saved(10, { fits: false }), full)).toBe(true);
});
