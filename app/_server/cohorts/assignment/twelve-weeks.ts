/** A whole term from our katas, with weekly dates from a first day. It takes the place of the standard course. */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { Course } from '#content/course/course.ts';
import { defaultTerms, type Terms } from '#content/course/terms.ts';
import { requiredKatas } from '#content/standing/required-katas.ts';
import { examDays } from '#contract/teaching/twelve-weeks.ts';
import { daysLater, wallSchema } from '#contract/teaching/wall-schema.ts';
import { newRoomCode } from '#domain/cohort/room-code.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { done, editCourse, editSchema, type Edited } from './change-course.ts';
import type { Entry } from './select-course.ts';
import { add, store } from './set-assignment.ts';

/** Time and order, then failures, then replication and agreement. It has all the katas of the standard course. */
const homework = [
  'logical-clocks',
  'causal-broadcast',
  'global-snapshot',
  'idempotent-payments',
  'failure-detector',
  'map-reduce',
  'quorum-register',
  'raft-election',
  'raft-log',
  'atomic-commit',
  'sharded-store',
  'outage-postmortem',
];

/** Each applies the ideas of the weeks before it, but is neither homework nor a variant or sequel of any. */
const exams = [
  { kata: 'exactly-once-link', title: 'Midterm', points: 60, day: examDays.midterm },
  { kata: 'lease-lock', title: 'Final', points: 120, day: examDays.final },
];

type Planned = Pick<Entry, 'kata' | 'terms'>;

/** Homework carries 40% of the 300 points, and closes a week after it is due. */
function planTerm(firstDay: string): Planned[] {
  const on = (day: number, time: string): string => daysLater(`${firstDay}T${time}`, day);
  const usual = { ...defaultTerms, partial: true };
  const weekly = homework.map((kata, week) => {
    const dates = { opens: on(7 * week, '09:00'), due: on(7 * week + 6, '23:59'), closes: on(7 * week + 13, '23:59') };
    return { kata, terms: { ...usual, ...dates, title: publicKatas.find(kata)!.title, points: 10, latePercent: 50 } };
  });
  const supervised = exams.map(({ kata, title, points, day }) => {
    // Both last equally long, because a kata's own limit would give it away.
    const sitting = { opens: on(day, '10:00'), closes: on(day, '11:45'), examMinutes: 90, roomCode: newRoomCode() };
    return { kata, terms: { ...usual, ...sitting, title, points, supervised: true } };
  });
  return [...weekly, ...supervised];
}

const isInRange = (firstDay: string): boolean =>
  [0, examDays.final].every((day) => wallSchema.safeParse(daysLater(`${firstDay}T00:00`, day)).success);

/** Such as `2027-02-12`. */
export const firstDaySchema = z.iso
  .date({ error: 'Choose the course’s first day.', abort: true })
  .refine(isInRange, 'Choose a day that keeps all the dates between 2000 and 2099.');

export const twelveWeeksSchema = editSchema.extend({ firstDay: firstDaySchema });

/** Whether a course is as a new cohort has it. Earlier versions created its homework with a clock. */
export const isStandardCourse = ({ assignments }: Pick<Course, 'assignments'>): boolean =>
  assignments.length === requiredKatas.length &&
  assignments.every((assignment) => {
    const { id, definition, beforeReleases } = assignment;
    const { roomCode: _, ...usual } = { ...defaultTerms, title: definition.title, timed: beforeReleases };
    return requiredKatas.includes(id) && isDeepStrictEqual(assignment, { ...assignment, ...usual });
  });

/** A removed assignment may have sittings and grades, which a new one in its place would inherit. */
export const takesTwelveWeeks = (course: Course, entries: readonly Entry[]): boolean =>
  isStandardCourse(course) && entries.every(({ isSet }) => isSet);

/** A repeated call changes nothing, so the room codes stay. */
export function setTwelveWeeks(actor: Actor, given: z.output<typeof twelveWeeksSchema>): Promise<Edited> {
  return editCourse(actor, given, async (editing) => {
    const { entries } = editing.stored;
    const planned = planTerm(given.firstDay);
    const saved = (kata: string): Terms | undefined => entries.find((one) => one.isSet && one.kata === kata)?.terms;
    const isSaved = ({ kata, terms }: Planned): boolean =>
      isDeepStrictEqual({ ...saved(kata), roomCode: null }, { ...terms, roomCode: null });
    const answer = done('The course now has twelve weeks of homework and two exams. Check the exams’ times.');
    if (planned.every(isSaved)) return answer;
    if (!takesTwelveWeeks(editing.before, entries))
      return refused('This is no longer the standard course, so nothing was changed. Edit its assignments instead.');
    for (const { kata, terms } of planned) {
      const entry = entries.find((one) => one.kata === kata);
      await (entry ? store(editing, entry, entry.terms, terms) : add(editing, kata, terms));
    }
    return answer;
  });
}
