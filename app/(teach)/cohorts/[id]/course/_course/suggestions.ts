/** What the form fills in by itself, so that an exam needs little more than its opening. Pure. */
import { isTaken } from '#content/course/faults.ts';
import type { DateName } from '#content/course/terms.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { arrivalMinutes, closeAfter } from '#contract/teaching/window-length.ts';
import { dayMs } from '#contract/time-units.ts';
import { partsOf, valueOf, type Draft } from './draft.ts';

/** The same for all katas, because a kata's own limit would give it away. */
const usualMinutes = '60';

interface Surroundings {
  kataTitle: string;
  /** Those of the course's other assignments. */
  titles: readonly string[];
  zone: string;
  nowMs: number;
}

export function freeTitle(wanted: string, titles: readonly string[], number = 1): string {
  const title = number === 1 ? wanted : `${wanted} ${number}`;
  return isTaken(title, titles) ? freeTitle(wanted, titles, number + 1) : title;
}

/** Without the numbers that `freeTitle` adds. An own kata's title may itself end in one, and have any spacing. */
const stemOf = (title: string): string =>
  title
    .replaceAll(/\s+/g, ' ')
    .replace(/[ \d]+$/, '')
    .trim();

const wallOf = (draft: Draft, name: DateName) => (valueOf(draft, name) ?? '') as string;

/** Fields are empty or invalid between two keys, and the close must still follow afterwards. */
const lengthOf = (draft: Draft): number => (Number(valueOf(draft, 'examMinutes')) || 0) + arrivalMinutes;

const suggestedClose = (draft: Draft, zone: string): string =>
  closeAfter(wallOf(draft, 'opens'), lengthOf(draft), zone);

/** What ticking Supervised changes. An exam opens in the morning of the day on which it closes, or else tomorrow. */
export function examSuggestions(draft: Draft, { kataTitle, titles, zone, nowMs }: Surroundings): Partial<Draft> {
  const isUntitled = stemOf(draft.title) === stemOf(kataTitle);
  const exam = { ...draft, examMinutes: draft.examMinutes || usualMinutes };
  const closes = wallOf(draft, 'closes') || wallOf(draft, 'due');
  const morning = wallOf({ ...draft, opens: (closes || wallAt(nowMs + dayMs, zone)).slice(0, 10) }, 'opens');
  const latest = closeAfter(closes, -lengthOf(exam), zone);
  const opens = wallOf(draft, 'opens') || (latest && latest < morning ? latest : morning);
  return {
    title: isUntitled ? freeTitle('Exam', titles) : draft.title,
    examMinutes: exam.examMinutes,
    opens,
    closes: closes || suggestedClose({ ...exam, opens }, zone),
  };
}

/** A suggested close follows an exam's opening and minutes. One that the instructor chose only stays on the same day. */
export function withClose(given: Partial<Draft>, draft: Draft, zone: string): Partial<Draft> {
  if (!draft.supervised || (given.opens === undefined && given.examMinutes === undefined)) return given;
  if (draft.closes === suggestedClose(draft, zone))
    return { ...given, closes: suggestedClose({ ...draft, ...given }, zone) };
  const { day, time } = partsOf('closes', draft.closes);
  if (given.opens === undefined || day !== partsOf('opens', draft.opens).day) return given;
  return { ...given, closes: `${partsOf('opens', given.opens).day}T${time}` };
}
