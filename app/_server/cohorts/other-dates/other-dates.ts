/** Which other dates an assignment can have, and which of the stored ones apply. Pure. */
import type { Assignment, WallDates } from '#content/course/course.ts';
import {
  datesWith,
  endNames,
  extendingEnds,
  settled,
  type Extensions,
  type Precedence,
} from '#content/course/other-dates.ts';
import { dateNames, type DateName } from '#content/course/terms.ts';

export interface OtherDates extends WallDates, Extensions {
  /** The exam's sitting that they are for. */
  sitting: number;
  /** Set if that sitting asks another kata than the assignment's. */
  otherKata?: string | null;
}

type Kind = Pick<Assignment, 'supervised' | 'earlier'>;

/** Those that have an effect. */
export function dateNamesOf({ supervised, earlier }: Kind): readonly DateName[] {
  if (supervised) return ['opens', 'closes'];
  return earlier ? ['due'] : dateNames;
}

/** Each date from the first of the windows that has it. */
export function firstDates(windows: readonly WallDates[], names: readonly DateName[] = dateNames): WallDates {
  const dateOf = (name: DateName): string | null =>
    names.includes(name) ? (windows.find((one) => one[name] !== null)?.[name] ?? null) : null;
  return { opens: dateOf('opens'), due: dateOf('due'), closes: dateOf('closes') };
}

/** What these windows come to as they were entered. Null if none has an effect. */
export function applyingDates(windows: readonly OtherDates[], assignment: Kind): OtherDates | null {
  const names = dateNamesOf(assignment);
  const applying = windows.filter((one) =>
    assignment.supervised ? names.every((name) => one[name]) : names.some((name) => one[name]),
  );
  if (applying[0] === undefined) return null;
  const { sitting, otherKata, extendsUsual, extendsSection } = applying[0];
  const ofExam = assignment.supervised ? { sitting, otherKata } : { sitting: 1 };
  return { ...firstDates(applying, names), ...ofExam, extendsUsual, extendsSection };
}

/** The dates under these windows, as in content/course/window.ts and exam.ts. A null due time means the close. */
export function datesUnder(windows: readonly (OtherDates & Precedence)[], assignment: Kind & WallDates): WallDates {
  if (assignment.supervised) return firstDates([applyingDates(windows, assignment) ?? assignment]);
  const names = dateNamesOf(assignment);
  return datesWith(
    firstDates([assignment]),
    windows.map((one) => ({ ...one, ...firstDates([one], names) })),
  );
}

interface Replacing {
  /** What the holder has now. */
  window: OtherDates | null;
  inherited: WallDates;
  /** Null for a learner. */
  section: string | null;
}

/** Which of the `given` dates are extensions. One that is saved again stays one, even if it is overtaken by now. */
export function extensionsAmong(given: WallDates, assignment: Kind & WallDates, holder: Replacing) {
  if (assignment.supervised) return { extendsUsual: [], extendsSection: [] };
  const { window, inherited, section } = holder;
  const among = (kind: keyof Extensions, replaced: WallDates) =>
    endNames.filter(
      (name) =>
        extendingEnds(given, replaced).includes(name) ||
        (given[name] === window?.[name] && window[kind]?.includes(name)),
    );
  return {
    extendsUsual: among('extendsUsual', assignment),
    extendsSection: section === null ? among('extendsSection', inherited) : [],
  };
}

/**
 * Whether a save that moved the common dates has overtaken somebody's own. Each pair is before and after it. A postponed
 * date overtakes all that stay before it, and a date that is added or brought forward overtakes those that it passes.
 */
export function isOvertaken(own: [WallDates, WallDates], common: [WallDates, WallDates]): boolean {
  return dateNames.some((name) => {
    const [ownWas, ownIs, was, is] = [...own, ...common].map((dates) => settled(dates)[name]);
    if (!ownIs || was === is || ownIs === is) return false;
    if (!is || (was && is > was)) return !is || ownIs < is;
    return ownWas === ownIs && (!was || (is < ownIs && ownIs <= was));
  });
}

/** Why the dates cannot be saved, or null. `inherited` has those that apply where `given` has none. */
export function faultIn(given: WallDates, inherited: WallDates, assignment: Kind): string | null {
  const names = dateNamesOf(assignment);
  const entered = dateNames.filter((name) => given[name] !== null);
  if (assignment.supervised && entered.join() !== names.join())
    return 'An exam needs an opening and a close, and has no due time.';
  if (entered.length === 0) return 'Enter at least one date.';
  if (entered.some((name) => !names.includes(name)))
    return 'This assignment has the earlier rules, so only its due time can differ.';

  const { opens, due, closes } = firstDates([given, inherited]);
  if (opens && due && due <= opens) return 'It must be due after it opens. Enter a later due time.';
  // A later due time takes an inherited close with it.
  if (due && given.closes && given.closes < due) return 'It can’t close before it is due. Change one of the two times.';
  if (opens && !due && closes && closes <= opens) return 'It must close after it opens. Enter a later close.';
  return null;
}
