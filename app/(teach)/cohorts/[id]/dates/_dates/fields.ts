/** A plan as the values of its form's fields. Pure. */
import { dateRoles, usualTimes } from '../../../../../_server/assignment/plan.ts';
import type { KataDates, Plan } from '../../../../../_server/assignment/plan.ts';
import { timeOf } from '../../../../../../records/cohort/wall-time.ts';
import { findZone, zoneWords } from '../../../../../_server/assignment/zones.ts';

/** Keyed by field name, as `planFormSchema` reads them. */
export type Fields = Readonly<Record<string, string>>;

export function fieldsOf({ zone, katas }: Plan): Fields {
  const dates = Object.entries(katas).flatMap(([kata, own]) =>
    dateRoles.flatMap((role): [string, string][] => {
      const wall = own[role];
      return [
        [`${role}-day:${kata}`, wall?.slice(0, 10) ?? ''],
        [`${role}-time:${kata}`, wall === null ? usualTimes[role] : timeOf(wall)],
      ];
    }),
  );
  return { zone: zoneWords(zone), ...Object.fromEntries(dates) };
}

/** Combines a day field and a time field. Null if the day is empty. */
export function wallOf(fields: Fields, role: keyof KataDates, kata: string): string | null {
  const day = fields[`${role}-day:${kata}`];
  return day ? `${day}T${fields[`${role}-time:${kata}`] || usualTimes[role]}` : null;
}

/** Whether two values of a field mean the same: "New York" is America/New York. */
export const isSame = (field: string, one: string, other: string): boolean =>
  one === other || (field === 'zone' && findZone(one) !== null && findZone(one) === findZone(other));
