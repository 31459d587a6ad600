import { describe, expect, it } from 'vitest';
import type { TimelineEvent } from '#domain/work/history/timeline.ts';
import { describeEvent } from './describe-event.ts';

const start = Date.UTC(2026, 10, 23, 9);
const minute = (count: number) => new Date(start + count * 60_000);
const timeline = { id: 'a', deadlineAt: minute(20) };
const describeIt = (event: TimelineEvent, now = minute(30)) => describeEvent(event, timeline, now.getTime());

const draft = {
  kind: 'draft',
  at: minute(1),
  revision: 3,
  language: 'typescript',
  added: 12,
  removed: 3,
  words: null,
} as const;
const submission = (over: object, inTime = true): TimelineEvent => ({
  kind: 'submission',
  at: inTime ? minute(5) : minute(25),
  number: 2,
  inTime,
  submission: {
    id: 's',
    kata: 'logical-clocks',
    language: 'typescript',
    createdAt: minute(5),
    state: 'done',
    outcome: 'failed',
    shown: 'failed',
    headline: 'stamps-never-change',
    summary: 'Stamps never change',
    schedules: 1000,
    attempt: 'a',
    by: 'learner',
    pastedPercent: 0,
    regraded: false,
    ...over,
  },
});

describe('a draft', () => {
  it('a draft says how many lines it added and removed, and opens its source', () => {
    expect(describeIt(draft)).toMatchObject({
      id: 'd3',
      figures: '+12 −3',
      href: '/attempts/a/drafts/3',
      comparable: true,
    });
    expect(describeIt({ ...draft, removed: 0 }).figures).toBe('+12');
  });

  it('a prose draft counts words, and an unchanged draft says so', () => {
    expect(describeIt({ ...draft, added: 0, removed: 0, words: 1 }).figures).toBe('1 word');
    expect(describeIt({ ...draft, added: 0, removed: 0 }).figures).toBe('unchanged');
  });
});

describe('a submission', () => {
  it('a failed submission names the rule that it broke', () => {
    expect(describeIt(submission({}))).toMatchObject({ detail: 'Stamps never change', aside: '' });
  });

  it('a crashed submission shows its error', () => {
    expect(describeIt(submission({ shown: 'crashed', headline: 'TypeError', summary: null }))).toMatchObject({
      detail: 'TypeError',
    });
  });

  it('the timeline marks a submission made by the deadline, and one made after it', () => {
    expect(describeIt(submission({ by: 'deadline' })).aside).toBe('auto-submitted at the deadline');
    expect(describeIt(submission({}, false))).toMatchObject({ aside: 'in overtime', overtime: true });
  });

  it('a passed submission says whether it was pasted or rejudged', () => {
    const passed = { shown: 'passed', headline: null, summary: null };
    expect(describeIt(submission(passed)).aside).toBe('');
    expect(describeIt(submission({ ...passed, pastedPercent: 94 }, false)).aside).toBe('in overtime, pasted');
    expect(describeIt(submission({ ...passed, pastedPercent: null })).aside).toBe('');
    expect(describeIt(submission({ ...passed, regraded: true })).aside).toContain('rejudged');
  });

  it('an unjudged submission shows the judge’s progress', () => {
    expect(describeIt(submission({ shown: null, headline: null, summary: null, state: 'queued' })).glyph).toEqual({
      kind: 'submission',
      outcome: 'queued',
    });
  });
});

it('the timeline shows a deadline as ahead until it arrives', () => {
  expect(describeIt({ kind: 'deadline', at: minute(20) }, minute(10)).ahead).toBe(true);
  expect(describeIt({ kind: 'deadline', at: minute(20) }).ahead).toBe(false);
});
