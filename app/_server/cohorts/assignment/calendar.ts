/** Arranges a learner's assignments in one cohort by date. Pure. */
import { kataRank } from '#content/course/course.ts';
import { byDate } from '#content/course/date-order.ts';
import type { DateAt } from '#domain/work/access/own-courses.ts';
import { pickNextDate, type NextDate } from './next-date.ts';
import type { OwnGrade } from './own-grade.ts';

export interface CalendarEntry {
  grade: OwnGrade;
  /** Null for an exam, which has its own words, and for homework without dates. */
  date: NextDate | null;
}

export interface Calendar {
  /** The work that is due first, with anything that is late or returned and can still earn points. */
  next: readonly CalendarEntry[];
  later: readonly CalendarEntry[];
  past: readonly CalendarEntry[];
}

/** `lockOf` gives the end of a kata's lock, if it has one. */
export function arrangeCalendar(grades: readonly OwnGrade[], lockOf: (kata: string) => DateAt | null): Calendar {
  const entries = grades.toSorted(inCalendarOrder).map((grade) => ({ grade, date: dateOf(grade, lockOf) }));
  const ahead = entries.filter(({ grade }) => asksForWork(grade) && !isBehind(grade));
  const firstMs = Math.min(...ahead.map(({ grade }) => placeMs(grade)));
  const isNext = ({ grade }: CalendarEntry): boolean => {
    if (grade.exam) return ['due', 'running'].includes(grade.exam.state) && !grade.exam.isCalledOff;
    if (!asksForWork(grade)) return false;
    return isBehind(grade) || grade.state === 'returned' || (placeMs(grade) === firstMs && firstMs < never);
  };
  const {
    next = [],
    later = [],
    past = [],
  } = Object.groupBy(entries, (entry) => (isNext(entry) ? 'next' : isOver(entry.grade) ? 'past' : 'later'));
  return { next, later, past };
}

const never = Number.MAX_SAFE_INTEGER;

/** Homework that has only a close is due then, and homework without either is never due. */
const placeMs = ({ exam, due }: OwnGrade): number => (exam?.opens ?? due)?.atMs ?? never;

/** In the course's own order, homework that stands late would show that a secret exam is its kata's first assignment. */
const inCalendarOrder = (one: OwnGrade, other: OwnGrade): number =>
  byDate(timesOf(one), timesOf(other)) ||
  kataRank(one.kata) - kataRank(other.kata) ||
  one.title.localeCompare(other.title, 'en');

const timesOf = ({ title, exam, listedOpens, due, closes }: OwnGrade) => ({
  title,
  supervised: exam !== null,
  opens: (exam?.opens ?? listedOpens)?.atMs ?? null,
  due: due?.atMs ?? null,
  closes: closes?.atMs ?? null,
});

/** Whether homework still waits for the learner, rather than for a reviewer. */
const asksForWork = ({ followsWork, state }: OwnGrade): boolean =>
  followsWork && state !== 'met' && state !== 'in-review';

const isBehind = (grade: OwnGrade): boolean => placeMs(grade) < grade.readMs;

const isOver = (grade: OwnGrade): boolean =>
  grade.exam ? grade.exam.state === 'sat' || grade.exam.state === 'missed' : isBehind(grade);

/** Work that is done, or needs none, still shows the date by which it stands in the list. */
function dateOf(grade: OwnGrade, lockOf: (kata: string) => DateAt | null): NextDate | null {
  const { kata, exam, exemption, listedOpens, due, readMs } = grade;
  if (exam) return null;
  const lock = kata === null ? null : lockOf(kata);
  const pressing = exemption ? null : pickNextDate([{ ...grade, opens: listedOpens }], lock, readMs);
  return pressing ?? (due && { kind: isBehind(grade) ? 'was-due' : 'due', due: null, closes: null, ...due });
}
