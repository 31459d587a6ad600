/**
 * A cohort's plan: its time zone and each kata's dates. Pure, and shared with the browser, so it must not import server
 * code.
 */

export const dateRoles = ['opens', 'due'] as const;

/** Wall-clock times in the cohort's zone (moment-of.ts), or null if not set. */
export type KataDates = Record<(typeof dateRoles)[number], string | null>;

export interface Plan {
  zone: string;
  /** By slug, for every kata that can be started. */
  katas: Readonly<Record<string, KataDates>>;
}

export const noDates: KataDates = { opens: null, due: null };

/** The default times for a date entered without one. */
export const usualTimes: Record<keyof KataDates, string> = { opens: '09:00', due: '23:59' };

/** Dates in this format sort correctly as strings. */
export const isOutOfOrder = ({ opens, due }: KataDates): boolean => opens !== null && due !== null && due <= opens;

/** A value that two instructors changed in different ways. */
export type Conflict = 'zone' | { kata: string; role: keyof KataDates };

export interface Merged {
  /** Keeps the current value for each conflict. */
  plan: Plan;
  conflicts: readonly Conflict[];
}

/**
 * A three-way merge of one instructor's changes to `seen` with the current plan. Each side keeps the changes that the
 * other did not touch.
 */
export function mergePlans(seen: Plan, mine: Plan, current: Plan): Merged {
  const conflicts: Conflict[] = [];
  const merge = <Value>(about: Conflict, before: Value, own: Value, now: Value): Value => {
    if (own === before || own === now) return now;
    if (now === before) return own;
    conflicts.push(about);
    return now;
  };
  const zone = merge('zone', seen.zone, mine.zone, current.zone);
  const katas = Object.entries(current.katas).map(([kata, now]) => {
    const [before, own] = [seen.katas[kata] ?? now, mine.katas[kata] ?? now];
    const dates = dateRoles.map((role) => [role, merge({ kata, role }, before[role], own[role], now[role])]);
    return [kata, Object.fromEntries(dates) as KataDates];
  });
  return { plan: { zone, katas: Object.fromEntries(katas) as Plan['katas'] }, conflicts };
}
