/**
 * A cohort's plan: its course as the instructors' form edits it, with the katas that it leaves out. Pure, and shared
 * with the browser, so it must not import server code.
 */
import { languages, type Language } from '#contract/language/languages.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { usualTerms } from './course.ts';

export const dateRoles = ['opens', 'due'] as const;

/** Wall-clock times in the cohort's zone (moment-of.ts), or null if not set. */
export type KataDates = Record<(typeof dateRoles)[number], string | null>;

export interface ExamTerms {
  /** Null unless the kata is an exam, whose window is then `opens` to `due`. */
  examMinutes: number | null;
  examFromMemory: boolean;
  examHints: boolean;
  roomCode: string | null;
}

export const noExam: ExamTerms = { examMinutes: null, examFromMemory: false, examHints: false, roomCode: null };

export interface KataTerms extends KataDates, ExamTerms {
  /** A kata that is not set keeps its other terms, but they have no effect. */
  isSet: boolean;
  points: number;
  partial: boolean;
  locked: boolean;
}

export const isSetExam = ({ isSet, examMinutes }: KataTerms): boolean => isSet && examMinutes !== null;

export interface Plan {
  zone: string;
  /** Those that earn points. */
  languages: readonly Language[];
  /** Whether learners need a pass for a kata's solutions and levels. */
  closedUntilPass: boolean;
  /** By slug, for every kata that can be started. */
  katas: Readonly<Record<string, KataTerms>>;
}

/** What a form says about a plan. A form from an older version knows only the zone and the dates. */
export interface PartialPlan {
  zone: string;
  languages?: Plan['languages'];
  closedUntilPass?: boolean;
  katas: Readonly<Record<string, Partial<KataTerms>>>;
}

/** A kata's terms until an instructor changes them. */
export const firstTermsOf = ({ required }: Pick<Kata, 'required'>): KataTerms => ({
  ...usualTerms,
  ...noExam,
  isSet: required,
});

const termNames = Object.keys(firstTermsOf({ required: true })) as (keyof KataTerms)[];

/** The default times for a date entered without one. */
export const usualTimes: Record<keyof KataDates, string> = { opens: '09:00', due: '23:59' };

/** Takes from `base` each value that `partial` lacks. */
export const completed = (partial: PartialPlan, base: Plan): Plan => ({
  zone: partial.zone,
  languages: partial.languages ?? base.languages,
  closedUntilPass: partial.closedUntilPass ?? base.closedUntilPass,
  katas: Object.fromEntries(
    Object.entries(base.katas).map(([kata, terms]) => [kata, { ...terms, ...partial.katas[kata] }]),
  ),
});

/** A value that two instructors changed in different ways. That cannot happen to a tick, which has only two states. */
export type Conflict = 'zone' | { kata: string; term: keyof KataTerms };

export interface Merged {
  /** Keeps the current value for each conflict. */
  plan: Plan;
  conflicts: readonly Conflict[];
}

/**
 * A three-way merge of one instructor's changes to `seen` with the current plan. Each side keeps the changes that the
 * other did not touch. All three plans must hold the same katas.
 */
export function mergePlans(seen: Plan, mine: Plan, current: Plan): Merged {
  const conflicts: Conflict[] = [];
  const merge = <Value>(about: Conflict, read: (plan: Plan) => Value): Value => {
    const before = read(seen);
    const own = read(mine);
    const now = read(current);
    if (own === before || own === now) return now;
    if (now === before) return own;
    conflicts.push(about);
    return now;
  };
  const zone = merge('zone', (plan) => plan.zone);
  const katas = Object.keys(current.katas).map((kata) => {
    const terms = termNames.map((term) => [term, merge({ kata, term }, (plan) => plan.katas[kata]![term])]);
    return [kata, Object.fromEntries(terms) as KataTerms] as const;
  });
  const mergeTick = (read: (plan: Plan) => boolean): boolean => read(read(mine) === read(seen) ? current : mine);
  const earning = languages.filter((language) => mergeTick((plan) => plan.languages.includes(language)));
  const closedUntilPass = mergeTick((plan) => plan.closedUntilPass);
  return { plan: { zone, languages: earning, closedUntilPass, katas: Object.fromEntries(katas) }, conflicts };
}
