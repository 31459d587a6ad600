// @slow
/** The demo obeys the rules that the site enforces, whenever it is made. */
import { describe, expect, it } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import type { Rows } from '#domain/work/demo/write-term.ts';
import { termOf } from './term.ts';
import { someApproaches } from './testing/some-approaches.ts';

const termAt = (now: Date, size: { learners: number; submissions?: number } = { learners: 40 }): Rows =>
  termOf({
    ...size,
    now,
    approaches: someApproaches,
    contentHashes: Object.fromEntries(catalogue.map(({ slug }) => [slug, 'a'])),
    passwordHashes: { instructor: 'a', learner: 'b' },
    joinCodes: ['AAAAAAAA', 'BBBBBBBB'],
  });

const monday = new Date(2026, 2, 2, 9, 30);
const moments = [monday, new Date(2026, 2, 3, 0, 5), new Date(2026, 2, 7, 23, 50), new Date(2026, 9, 26, 12, 0)];

describe.each(moments)('a demo term seeded on %s', (now) => {
  const rows = termAt(now);
  const attempts = new Map(rows.attempts.map((attempt) => [attempt.id, attempt]));
  const inOrder = rows.attempts.toSorted((one, other) => +one.startedAt - +other.startedAt);
  const byLearner = [...Map.groupBy(inOrder, ({ accountId }) => accountId).values()];

  it('a learner’s attempts never overlap, and are numbered per kata', () => {
    for (const own of byLearner) {
      for (const [index, { startedAt }] of own.entries())
        expect(+startedAt).toBeGreaterThanOrEqual(index === 0 ? 0 : +own[index - 1]!.endedAt!);
      for (const ofKata of Map.groupBy(own, ({ kata }) => kata).values())
        expect(ofKata.map(({ number }) => number)).toEqual(ofKata.map((_, index) => index + 1));
    }
  });

  it('everything in the term happens in the past', () => {
    const latest = (dates: readonly unknown[]): number =>
      dates.reduce<number>((most, date) => Math.max(most, +(date as Date)), 0);
    expect(latest(rows.attempts.map(({ startedAt, endedAt }) => endedAt ?? startedAt))).toBeLessThan(+now);
    expect(latest(rows.drafts.map(({ savedAt }) => savedAt))).toBeLessThan(+now);
    expect(latest([...rows.submissions, ...rows.writings, ...rows.reviews].map((row) => row.createdAt))).toBeLessThan(
      +now,
    );
    expect(latest(rows.spottings.map(({ answeredAt }) => answeredAt))).toBeLessThan(+now);
  });

  it('submissions fall within their attempt, and drafts are saved in order', () => {
    for (const { attemptId, createdAt } of rows.submissions) {
      const { startedAt, endedAt } = attempts.get(attemptId)!;
      expect(createdAt > startedAt && (endedAt == null || createdAt <= endedAt)).toBe(true);
    }
    for (const own of Map.groupBy(rows.drafts, ({ attemptId }) => attemptId).values()) {
      const { startedAt, deadlineAt } = attempts.get(own[0]!.attemptId)!;
      const times = [startedAt, ...own.map(({ savedAt }) => savedAt), ...(deadlineAt ? [deadlineAt] : [])].map(Number);
      expect(times).toEqual(times.toSorted((one, other) => one - other));
    }
  });

  it('only one learner per cohort works on homework before it opens', () => {
    const opensMs = (kata: string) => +new Date(rows.assignments.find((one) => one.kata === kata)!.opens!);
    expect(rows.attempts.filter(({ kata, startedAt }) => +startedAt < opensMs(kata))).toHaveLength(2);
  });

  it('only attempts with time left stay open', () => {
    const open = rows.attempts.filter(({ endedAt }) => endedAt === null);
    expect(open).toHaveLength(4);
    for (const { deadlineAt } of open) expect(+deadlineAt!).toBeGreaterThan(+now);
  });
});

it('the demo has learners in every language', () => {
  const languages = new Set(termAt(monday).submissions.map(({ program }) => program.language));
  expect(languages).toEqual(new Set(['typescript', 'javascript', 'python']));
});

it('the demo stays the same all day, except for the learners at work', () => {
  const past = (now: Date): unknown => {
    const { attempts, submissions, reviews } = termAt(now);
    const ended = attempts.filter(({ endedAt }) => endedAt !== null);
    return {
      ended,
      reviews,
      submissions: submissions.filter(({ attemptId }) => ended.some(({ id }) => id === attemptId)),
    };
  };
  expect(past(new Date(2026, 2, 2, 23, 0))).toEqual(past(monday));
});

it('the demo has about as many submissions as the operator asks for', () => {
  const { length } = termAt(monday, { learners: 100, submissions: 6000 }).submissions;
  expect(length).toBeGreaterThan(5400);
  expect(length).toBeLessThan(6600);
});
