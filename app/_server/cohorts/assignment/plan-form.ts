/** The form for a cohort's course: its field names and how to parse them. `faultsOf` checks what they mean. */
import { z } from 'zod';
import { catalogue } from '#content/catalogue.ts';
import { examTermsIn } from '#content/course/exam-fields.ts';
import { readPoints } from '#content/course/plan-faults.ts';
import { dateRoles, usualTimes, type KataDates, type KataTerms, type PartialPlan } from '#content/course/plan.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { languages, languageSchema } from '#contract/language/languages.ts';
import { timeZoneSchema } from '#domain/cohort/time-zone.ts';
import { confirmationSchema } from './preview.ts';

export const plannedKatas = catalogue.filter(({ status }) => status === 'open');

const day = /^20\d\d-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/;
const time = /^([01]\d|2[0-3]):[0-5]\d$/;
/** The round trip rejects 30 February, which Date would turn into 2 March. */
const isDay = (text: string): boolean =>
  day.test(text) && new Date(`${text}T00:00Z`).toISOString().slice(0, 10) === text;

const isWall = (text: string): boolean => isDay(text.slice(0, 10)) && text[10] === 'T' && time.test(text.slice(11));

const wallSchema = z.string().refine(isWall);
const termsSchema = z.object({
  opens: wallSchema.nullable(),
  due: wallSchema.nullable(),
  isSet: z.boolean().optional(),
  points: z.int().optional(),
  partial: z.boolean().optional(),
  locked: z.boolean().optional(),
  examMinutes: z.int().nullable().optional(),
  examFromMemory: z.boolean().optional(),
  examHints: z.boolean().optional(),
  roomCode: z.string().nullable().optional(),
});
/** The plan that the form was filled from. */
const seenSchema = z.object({
  zone: z.string(),
  languages: z.array(languageSchema).optional(),
  closedUntilPass: z.boolean().optional(),
  katas: z.record(z.string(), termsSchema),
});

export interface PlanChange {
  cohort: string;
  seen: PartialPlan;
  mine: PartialPlan;
  /** That of the preview which the instructor has confirmed. */
  confirmation?: string;
}

type Fields = Readonly<Record<string, string>>;
type Refuse = (field: string, message: string) => void;

/**
 * Fields `cohort`, `seen` (JSON), `zone` as it was typed, and for each kata `opens-day:SLUG`, `opens-time:SLUG`,
 * `due-day:SLUG`, `due-time:SLUG`. Older forms lack `points:SLUG` and the ticks `set:SLUG`, `partial:SLUG`,
 * `locked:SLUG`, `exam:SLUG`, `language:ID` and `closedUntilPass`, so a tick is sent as `on` or `off`, and a missing one
 * changes nothing. exam-fields.ts has an exam's other fields. A save that moves points also needs `confirmation`.
 */
export const planFormSchema = z.record(z.string(), z.string()).transform((fields, context): PlanChange => {
  const refuse: Refuse = (field, message) => context.addIssue({ code: 'custom', path: [field], message });
  const cohort = z.uuid().safeParse(fields['cohort']);
  const seen = seenSchema.safeParse(readJson(fields['seen']));
  const confirmation = confirmationSchema.safeParse(fields['confirmation']);
  if (!cohort.success || !seen.success || !confirmation.success)
    refuse('cohort', 'This page is out of date. Reload it, then try again.');
  const named = timeZoneSchema.safeParse(fields['zone'] ?? '');
  if (!named.success) refuse('zone', named.error.issues[0]!.message);
  const katas = plannedKatas.map((kata) => {
    const dates = readDates(fields, kata, refuse);
    const implied = impliedByDates(kata, dates, seen.data?.katas[kata.slug]);
    return [kata.slug, { ...dates, ...implied, ...readTerms(fields, kata) }] as const;
  });
  const mine = {
    zone: named.data!,
    ...readLanguages(fields),
    ...readClosing(fields),
    katas: Object.fromEntries(katas),
  };
  return { cohort: cohort.data!, seen: seen.data!, mine, confirmation: confirmation.data };
});

function readDates(fields: Fields, { slug, title }: Kata, refuse: Refuse): KataDates {
  const dates: KataDates = { opens: null, due: null };
  for (const role of dateRoles) {
    const onDay = fields[`${role}-day:${slug}`] ?? '';
    const atTime = fields[`${role}-time:${slug}`] || usualTimes[role];
    if (onDay === '') continue;
    if (isDay(onDay) && time.test(atTime)) dates[role] = `${onDay}T${atTime}`;
    else refuse(`${role}-day:${slug}`, `${title}: enter a date between 2000 and 2099, and a time such as 23:59.`);
  }
  return dates;
}

/** In a form without ticks, a new date sets a kata, and an optional one is set only while it has one. */
function impliedByDates({ required }: Kata, dates: KataDates, seen?: KataDates): Partial<KataTerms> {
  if (dateRoles.every((role) => dates[role] === (seen?.[role] ?? null))) return {};
  if (dateRoles.some((role) => dates[role] !== null)) return { isSet: true };
  return required ? {} : { isSet: false };
}

function readTerms(fields: Fields, { slug }: Kata): Partial<KataTerms> {
  const [set, points, partial, locked] = ['set', 'points', 'partial', 'locked'].map(
    (name) => fields[`${name}:${slug}`],
  );
  return {
    ...(set !== undefined && { isSet: set === 'on' }),
    ...(points !== undefined && { points: readPoints(points) }),
    ...(partial !== undefined && { partial: partial === 'on' }),
    ...(locked !== undefined && { locked: locked === 'on' }),
    ...(`exam:${slug}` in fields && examTermsIn(fields, slug)),
  };
}

const readLanguages = (fields: Fields): Pick<PartialPlan, 'languages'> =>
  languages.some((one) => `language:${one}` in fields)
    ? { languages: languages.filter((one) => fields[`language:${one}`] === 'on') }
    : {};

/** Only a plain `off` opens the solutions. */
const readClosing = ({ closedUntilPass: tick }: Fields): Pick<PartialPlan, 'closedUntilPass'> =>
  tick === undefined ? {} : { closedUntilPass: tick !== 'off' };

function readJson(text = ''): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
