/** Sections and learners as the dialog lists them, with what another window would mean for each. Pure. */
import { visibleText } from '#content/words/visible-text.ts';
import { listsSection } from '#contract/roster/sections.ts';
import { arrivalMinutes, type WindowKey } from '#contract/teaching/exam-window.ts';
import { counted } from '#contract/text/counted.ts';
import { minutesAfter, timeOf, wallWords } from '#contract/text/wall-time.ts';
import type { OtherWindow } from '#server/summaries/exam-window/read-holders.ts';
import type { Windows } from '#server/summaries/exam-window/select-windows.ts';
import { listedNames } from '#ui/text/listed-names.ts';

export type Span = Windows['usual'];

export interface Holder {
  /** A learner's is their account's id. */
  key: string;
  for: WindowKey['for'];
  name: string;
  /** Tells namesakes apart. */
  detail: string;
  window: OtherWindow | null;
  /** The window that applies without their own. */
  inherited: Span;
  /** The number of the sitting that a new window would be for. */
  next: number;
  notes: readonly string[];
}

export const holdersOf = (windows: Windows): Holder[] => [
  ...windows.sections.map((section) => ofSection(section, windows)),
  ...windows.learners.map((learner) => ofLearner(learner, windows)),
];

function ofSection({ name, window }: Windows['sections'][number], { learners, usual }: Windows): Holder {
  const members = learners.filter(({ section }) => listsSection(section, name));
  const shared = members.filter(({ section }) => section !== name);
  const started = members.filter(({ sittings }) => sittings > 0).length;
  const apart = members.filter((one) => one.sittings === 0 && one.window !== null).length;
  const unplaced = learners.filter((one) => one.section === null && one.sittings === 0 && one.window === null).length;
  const notes = [
    shared.length > 0 &&
      `This includes ${counted(shared.length, 'learner')} in several sections, such as “${listedNames([shared[0]!.section!])}”. If more than one has a window, the latest applies.`,
    unplaced > 0 &&
      `The usual window applies to ${counted(unplaced, 'learner')} without a section. Match them to the roster under Invite people.`,
    started > 0 && `This changes nothing for ${counted(started, 'learner')} who already started the exam.`,
    apart > 0 && `This changes nothing for ${counted(apart, 'learner')} with a window of their own.`,
  ];
  return {
    key: `section:${name}`,
    for: { section: name },
    name: `Section “${visibleText(name)}”`,
    detail: counted(members.length, 'learner'),
    window,
    inherited: usual,
    next: 1,
    notes: notes.filter((note) => note !== false),
  };
}

function ofLearner(learner: Windows['learners'][number], { sections, usual }: Windows): Holder {
  const notes = [
    learner.isWriting
      ? 'They are sitting the exam now. You can allow a resit once it ends.'
      : learner.sittings > 0 &&
        'They have already sat this exam. A resit begins from the starter. Once it is judged, its grade replaces the earlier one, even if it is lower.',
    learner.isAdjusted &&
      (learner.sittings > 0
        ? 'A resit also replaces their adjusted points.'
        : 'Their points are adjusted. Undo that on their page, or the exam won’t change them.'),
  ];
  return {
    key: learner.id,
    for: { account: learner.id },
    name: visibleText(learner.name),
    detail: visibleText(learner.email),
    window: learner.window,
    inherited: sectionWindowOf(learner.section, sections) ?? usual,
    next: learner.sittings + 1,
    notes: notes.filter((note) => note !== false),
  };
}

/** Follows `windowPrecedence` in domain/grade/exam-windows.ts. */
function sectionWindowOf(cell: string | null, sections: Windows['sections']): Span | undefined {
  const own = sections.flatMap(({ name, window }) => (window && listsSection(cell, name) ? { name, ...window } : []));
  own.sort((one, other) => other.opens.localeCompare(one.opens) || other.closes.localeCompare(one.closes));
  return own.find(({ name }) => name === cell) ?? own[0];
}

export const hasUnusedWindow = ({ window, next }: Holder): boolean => window?.sitting === next;

/** From now, for long enough. It never opens a window early or closes one early, unless the instructor says so. */
export function suggestedSpan(holder: Holder, { today, minutes }: Windows): Span {
  const fromNow = { opens: today, closes: minutesAfter(today, minutes + arrivalMinutes) };
  if (holder.next > 1 && !hasUnusedWindow(holder)) return fromNow;
  const { opens, closes } = holder.window ?? holder.inherited;
  return opens > today || closes >= fromNow.closes ? { opens, closes } : fromNow;
}

/** "Fri 12 Feb, 09:00 to 09:45" */
export const spanWords = ({ opens, closes }: Span, today: string): string =>
  `${wallWords(opens, today)} to ${closes.startsWith(opens.slice(0, 10)) ? timeOf(closes) : wallWords(closes, today)}`;
