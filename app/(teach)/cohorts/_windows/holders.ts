/** Sections and learners as the dialog lists them, with what other dates would mean for each. Pure. */
import type { WallDates } from '#content/course/course.ts';
import { endNames, settled } from '#content/course/other-dates.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { listsSection } from '#contract/roster/sections.ts';
import type { WindowKey } from '#contract/teaching/other-window.ts';
import { counted } from '#contract/text/counted.ts';
import { timeOf, wallWords } from '#contract/text/wall-time.ts';
import type { SectionHolder } from '#server/cohorts/other-dates/holders.ts';
import type { Windows } from '#server/summaries/other-window/windows.ts';
import { listedNames } from '#ui/text/listed-names.ts';

export interface Holder extends SectionHolder {
  /** A learner's is their account's id. */
  key: string;
  for: WindowKey['for'];
  /** Tells namesakes apart. */
  detail: string;
  /** The number of the sitting that a new window would be for. */
  next: number;
  /** The learners who would sit an exam in that window. */
  sitters: Windows['learners'];
  /** The kata that it asks unless the instructor chooses another. Null for the usual one. */
  otherKata: string | null;
  notes: readonly string[];
}

export const holdersOf = (windows: Windows): Holder[] => [
  ...(windows.sections ?? []).map((section) => ofSection(section, windows)),
  ...windows.learners.map(ofLearner),
];

function ofSection({ name, window, inherited, applying }: SectionHolder, { learners, minutes }: Windows): Holder {
  const members = learners.filter(({ section }) => listsSection(section, name));
  const shared = members.filter(({ section }) => section !== name);
  const started = members.filter(({ sittings }) => sittings > 0).length;
  const apart = members.filter((one) => one.sittings === 0 && one.window !== null).length;
  const unplaced = learners.filter((one) => one.section === null && one.sittings === 0 && one.window === null).length;
  const notes = [
    shared.length > 0 &&
      `This includes ${counted(shared.length, 'learner')} in several sections, such as “${listedNames([shared[0]!.section!])}”. If more than one has other dates, the latest apply.`,
    unplaced > 0 &&
      `The usual dates apply to ${counted(unplaced, 'learner')} without a section. Give them one on the roster.`,
    started > 0 &&
      `For ${counted(started, 'learner')} who already started the exam, a later close only extends running clocks.`,
    apart > 0 &&
      `The personal dates of ${counted(apart, 'learner')} come first${minutes === null ? ', but a later date here also moves their extensions' : ''}.`,
  ];
  return {
    key: `section:${name}`,
    for: { section: name },
    name: `Section “${visibleText(name)}”`,
    detail: counted(members.length, 'learner'),
    window,
    inherited,
    applying,
    next: 1,
    sitters: members.filter((one) => one.sittings === 0 && one.window === null && !one.isExempt),
    otherKata: window?.otherKata ?? null,
    notes: notes.filter((note) => note !== false),
  };
}

function ofLearner(learner: Windows['learners'][number]): Holder {
  const notes = [
    learner.isWriting
      ? 'They are sitting the exam now. You can allow a resit once it ends.'
      : learner.sittings > 0 &&
        'They have already sat this exam. A resit begins from the starter. Once it is judged, its grade replaces the earlier one, even if it is lower.',
    learner.isExempt && 'They are exempt, so dates change nothing for them. Undo that on their page first.',
    learner.isAdjusted &&
      (learner.sittings > 0
        ? 'A resit also replaces their adjusted points.'
        : 'Their points are adjusted. Undo that on their page, or their work won’t change them.'),
  ];
  const next = learner.sittings + 1;
  const inheritedKata = next === 1 ? learner.inheritedKata : null;
  return {
    key: learner.id,
    for: { account: learner.id },
    name: visibleText(learner.name),
    detail: visibleText(learner.email),
    window: learner.window,
    inherited: learner.inherited,
    applying: learner.applying,
    next,
    sitters: [learner],
    otherKata: learner.window?.sitting === next ? (learner.window.otherKata ?? null) : inheritedKata,
    notes: notes.filter((note) => note !== false),
  };
}

export const hasUnusedWindow = ({ window, next }: Holder): boolean => window?.sitting === next;

/** The dates that their window sets, as they apply now. The holder must have a window. */
export function datesInEffect({ window, applying }: Holder): WallDates {
  const { opens, due, closes } = settled(applying);
  return { opens: window!.opens && opens, due: window!.due && due, closes: window!.closes && closes };
}

/** Whether later dates have overtaken an extension of theirs, and so apply instead. */
export const hasMoved = (holder: Holder): boolean =>
  holder.window !== null && endNames.some((name) => holder.window![name] !== datesInEffect(holder)[name]);

/** Whether `dates` leave less time than `others`, because they are due or close earlier. */
export function endsBefore(dates: WallDates, others: WallDates): boolean {
  const own = settled(dates);
  const other = settled(others);
  return endNames.some((name) => own[name] !== null && (other[name] === null || own[name] < other[name]));
}

/** "Fri 12 Feb, 09:00 to 09:45" */
export const spanWords = ({ opens, closes }: { opens: string; closes: string }, today: string): string =>
  `${wallWords(opens, today)} to ${closes.startsWith(opens.slice(0, 10)) ? timeOf(closes) : wallWords(closes, today)}`;

/** An exam's span, or "opens Mon 1 Feb, 09:00; due Fri 12 Feb, 23:59". */
export function datesWords(dates: WallDates, { minutes, names, today }: Windows): string {
  if (minutes !== null) return spanWords({ opens: dates.opens!, closes: dates.closes! }, today);
  const words = names.flatMap((name) => (dates[name] ? `${name} ${wallWords(dates[name], today)}` : []));
  return words.join('; ') || 'none';
}
