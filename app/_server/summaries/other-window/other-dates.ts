/** Which other dates an assignment can have, and which of the stored ones apply. Pure. */
import type { Assignment, WallDates } from '#content/course/course.ts';
import { dateNames, type DateName } from '#content/course/terms.ts';

export interface OtherDates extends WallDates {
  /** The exam's sitting that they are for. */
  sitting: number;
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

/** What these windows come to, as in content/course/window.ts and exam.ts. Null if none has an effect. */
export function applyingDates(windows: readonly OtherDates[], assignment: Kind): OtherDates | null {
  const names = dateNamesOf(assignment);
  const applying = windows.filter((one) =>
    assignment.supervised ? names.every((name) => one[name]) : names.some((name) => one[name]),
  );
  if (applying[0] === undefined) return null;
  return { ...firstDates(applying, names), sitting: assignment.supervised ? applying[0].sitting : 1 };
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
