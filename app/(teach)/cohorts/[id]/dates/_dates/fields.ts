/** A plan as the values of its form's fields. Pure. */
import { examFieldsOf, examTermsIn, readMinutes } from '#content/course/exam-fields.ts';
import { readPoints } from '#content/course/plan-faults.ts';
import { dateRoles, usualTimes, type KataDates, type KataTerms, type Plan } from '#content/course/plan.ts';
import { languages } from '#contract/language/languages.ts';
import { findZone, zoneWords } from '#contract/teaching/zones.ts';
import { timeOf } from '#contract/text/wall-time.ts';

/** Keyed by field name, as `planFormSchema` reads them. */
export type Fields = Readonly<Record<string, string>>;

export const tickOf = (ticked: boolean): string => (ticked ? 'on' : 'off');

export const dateFieldsOf = (kata: string, role: keyof KataDates, wall: string | null): Fields => ({
  [`${role}-day:${kata}`]: wall?.slice(0, 10) ?? '',
  [`${role}-time:${kata}`]: wall ? timeOf(wall) : usualTimes[role],
});

export function fieldsOf({ zone, katas, languages: earning, closedUntilPass }: Plan): Fields {
  const terms = Object.entries(katas).flatMap(([kata, own]): [string, string][] => [
    [`set:${kata}`, tickOf(own.isSet)],
    [`points:${kata}`, String(own.points)],
    [`partial:${kata}`, tickOf(own.partial)],
    [`locked:${kata}`, tickOf(own.locked)],
    ...dateRoles.flatMap((role) => Object.entries(dateFieldsOf(kata, role, own[role]))),
    ...Object.entries(examFieldsOf(kata, own)),
  ]);
  const ticks = languages.map((one) => [`language:${one}`, tickOf(earning.includes(one))] as const);
  return {
    zone: zoneWords(zone),
    closedUntilPass: tickOf(closedUntilPass),
    ...Object.fromEntries([...terms, ...ticks]),
  };
}

/** The plan as it is typed. Invalid points and minutes are NaN. */
export function planOf(fields: Fields, katas: readonly { slug: string }[]): Omit<Plan, 'zone'> {
  const termsOf = (kata: string): KataTerms => ({
    isSet: fields[`set:${kata}`] === 'on',
    points: readPoints(fields[`points:${kata}`]!),
    partial: fields[`partial:${kata}`] === 'on',
    opens: wallOf(fields, 'opens', kata),
    due: wallOf(fields, 'due', kata),
    locked: fields[`locked:${kata}`] === 'on',
    ...examTermsIn(fields, kata),
  });
  return {
    languages: languages.filter((one) => fields[`language:${one}`] === 'on'),
    closedUntilPass: fields['closedUntilPass'] === 'on',
    katas: Object.fromEntries(katas.map(({ slug }) => [slug, termsOf(slug)])),
  };
}

/** Combines a day field and a time field. Null if the day is empty. */
export function wallOf(fields: Fields, role: keyof KataDates, kata: string): string | null {
  const day = fields[`${role}-day:${kata}`];
  return day ? `${day}T${fields[`${role}-time:${kata}`] || usualTimes[role]}` : null;
}

/** Whether two values of a field mean the same: "New York" is America/New York, and 05 points are 5. */
export const isSame = (field: string, one: string, other: string): boolean =>
  one === other ||
  (field.startsWith('points:') && readPoints(one) === readPoints(other)) ||
  (field.startsWith('minutes:') && readMinutes(one) === readMinutes(other)) ||
  (field.startsWith('code:') && one.trim() === other.trim()) ||
  (field === 'zone' && findZone(one) !== null && findZone(one) === findZone(other));
