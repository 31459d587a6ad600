import { expect, test } from 'vitest';
import { dayMs, minuteMs } from '#contract/time-units.ts';
import type { Mark } from '../prose/rubric.ts';
import type { InstructorReview, WorkItem } from '../standing/work.ts';
import { courseWith, member, someAssignment } from '../testing/grade-in.ts';
import { analysis, argument, attempt, submission } from '../testing/work-items.ts';
import type { Assignment } from './course.ts';
import { gradesOf } from './grade.ts';
import { keyTerms, lastCloseMs } from './keys.ts';

const outage = 'outage-postmortem';
const payments = 'idempotent-payments';

const all = (mark: Mark): InstructorReview => ({
  outcome: mark === 'met' ? 'accepted' : 'returned',
  cohortIds: [member.cohortId],
  at: new Date(1),
  by: { kind: 'instructor' },
  marks: Object.fromEntries([1, 2, 3, 4, 5, 6].map((line) => [`q${line}`, mark])),
});

const on = (incident: string) => analysis(attempt(outage, 'timed', { incident }), { reviews: [all('met')] });

/** A version whose every line is partly met, and its perfect revision after the key. */
function revised(kind: typeof analysis, kata: string, incident: string | null): WorkItem[] {
  const timed = attempt(kata, 'timed', { incident });
  const first = kind(timed, { reviews: [all('partly')] });
  const second = kind(timed, { reviews: [all('met')], at: new Date(first.at.getTime() + dayMs), afterKey: true });
  return incident === null ? [submission(timed), first, second] : [first, second];
}

function arguedAfterKey(): WorkItem[] {
  const timed = attempt(payments, 'timed');
  return [submission(timed), argument(timed, { reviews: [all('met')], afterKey: true })];
}

test.for([
  { what: 'a second analysis', work: [on('a'), { ...on('b'), afterKey: true as const }], whole: 0, partial: 10 },
  { what: 'a revised analysis', work: [on('a'), ...revised(analysis, outage, 'b')], whole: 0, partial: 15 },
  { what: 'an argument', work: arguedAfterKey(), whole: 20, partial: 14 },
  { what: 'a revised argument', work: revised(argument, payments, null), whole: 20, partial: 17 },
])(
  '$what after the key earns nothing itself, unless the assignment is from before that rule',
  ({ work, whole, partial }) => {
    const { kata } = work[0]!;
    const pointsIn = (terms: Partial<Assignment>) =>
      gradesOf(work, courseWith(someAssignment(kata, terms)), member, Infinity)[0]!.points;
    const marked = { partial: true, markedText: kata === outage ? 'analysis' : 'argument' } as const;
    expect([pointsIn({}), pointsIn(marked)]).toEqual([whole, partial]);
    expect([pointsIn({ beforeReleases: true }), pointsIn({ ...marked, beforeReleases: true })]).toEqual([20, 20]);
  },
);

test.for<{ what: string; set: Partial<Assignment>[]; terms: [number, boolean, boolean] }>([
  { what: 'no assignment', set: [], terms: [0, true, false] },
  { what: 'no close', set: [{}], terms: [0, true, true] },
  { what: 'a close', set: [{ closesMs: 1 }], terms: [1, false, true] },
  { what: 'a close from before that rule', set: [{ closesMs: 1, beforeReleases: true }], terms: [0, true, false] },
  { what: 'two closes', set: [{ closesMs: 1 }, { closesMs: 2 }], terms: [2, false, true] },
  { what: 'one assignment with a close and one without', set: [{ closesMs: 1 }, {}], terms: [1, true, true] },
  { what: 'an exam', set: [{ closesMs: 1, supervised: true }], terms: [0, true, false] },
  { what: 'points for the pass alone', set: [{ closesMs: 1, markedText: undefined }], terms: [1, false, false] },
])('an argument’s key follows its course’s terms: $what', ({ set, terms }) => {
  const course = courseWith(...set.map((over) => someAssignment(payments, { markedText: 'argument', ...over })));
  const { closing, untilAccepted, forfeits } = keyTerms(course, { kind: 'argument', kata: payments, incident: null });
  expect([closing.length, untilAccepted, forfeits]).toEqual(terms);
});

test('an incident without points has an open key, which costs nothing', () => {
  const course = { ...courseWith(someAssignment(outage, { closesMs: 1 })), incidents: ['a', 'b'] };
  expect(keyTerms(course, { kind: 'analysis', kata: outage, incident: 'c' })).toEqual({
    closing: [],
    untilAccepted: false,
    forfeits: false,
  });
});

test('the last close includes classmates’ other dates and extra time, but not an exempt classmate’s', () => {
  const closing = [someAssignment(outage, { closesMs: dayMs })];
  const dates = { assignment: outage, sitting: 1, isPersonal: true, opensMs: null, closesMs: null };
  const ill = { ...member, windows: [{ ...dates, dueMs: 5 * dayMs }] };
  const slow = { ...member, extra: { percent: 25, minutes: 0 } };
  const exemption = { id: '', assignment: outage, points: null, outOf: null, dueMs: null, reason: '', exempt: true };
  const exempt = { ...ill, adjustments: [{ ...exemption, atMs: 0, fraction: 0 }] };
  expect(lastCloseMs(closing, [])).toBe(dayMs);
  expect(lastCloseMs(closing, [slow, ill])).toBe(5 * dayMs);
  expect(lastCloseMs(closing, [slow, exempt])).toBe(dayMs + 15 * minuteMs);
});
