/** The form for a cohort's dates: its field names and how to parse them. */
import { z } from 'zod';
import { catalogue } from '../../../content/catalogue.ts';
import { dateRoles, isOutOfOrder, noDates, usualTimes } from './plan.ts';
import type { KataDates, Plan } from './plan.ts';
import { timeZoneSchema } from './time-zone.ts';

export const plannedKatas = catalogue.filter(({ status }) => status === 'open');

const day = /^20\d\d-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/;
const time = /^([01]\d|2[0-3]):[0-5]\d$/;
/** The round trip rejects 30 February, which Date would turn into 2 March. */
const isDay = (text: string): boolean =>
  day.test(text) && new Date(`${text}T00:00Z`).toISOString().slice(0, 10) === text;

const isWall = (text: string): boolean => isDay(text.slice(0, 10)) && text[10] === 'T' && time.test(text.slice(11));

const wallSchema = z.string().refine(isWall);
const datesSchema = z.object({ opens: wallSchema.nullable(), due: wallSchema.nullable() });
/** The plan that the form was filled from. */
const seenSchema = z.object({ zone: z.string(), katas: z.record(z.string(), datesSchema) });

export interface PlanChange {
  cohort: string;
  seen: Plan;
  mine: Plan;
}

/**
 * Fields `cohort`, `seen` (JSON), `zone` as it was typed, and for each kata `opens-day:SLUG`, `opens-time:SLUG`,
 * `due-day:SLUG`, `due-time:SLUG`.
 */
export const planFormSchema = z.record(z.string(), z.string()).transform((fields, context): PlanChange => {
  const refuse = (field: string, message: string): void => context.addIssue({ code: 'custom', path: [field], message });
  const cohort = z.uuid().safeParse(fields['cohort']);
  const seen = seenSchema.safeParse(readJson(fields['seen']));
  if (!cohort.success || !seen.success) refuse('cohort', 'This page is out of date. Reload it, then try again.');
  const named = timeZoneSchema.safeParse(fields['zone'] ?? '');
  if (!named.success) refuse('zone', named.error.issues[0]!.message);
  const katas: Record<string, KataDates> = {};
  for (const { slug, title } of plannedKatas) {
    const dates = { ...noDates };
    for (const role of dateRoles) {
      const [onDay, atTime] = [fields[`${role}-day:${slug}`] ?? '', fields[`${role}-time:${slug}`] || usualTimes[role]];
      if (onDay === '') continue;
      if (isDay(onDay) && time.test(atTime)) dates[role] = `${onDay}T${atTime}`;
      else refuse(`${role}-day:${slug}`, `${title}: enter a date between 2000 and 2099, and a time such as 23:59.`);
    }
    if (isOutOfOrder(dates)) refuse(`due-day:${slug}`, `${title} is due before it opens. Change one of the two dates.`);
    katas[slug] = dates;
  }
  return { cohort: cohort.data!, seen: seen.data!, mine: { zone: named.data!, katas } };
});

function readJson(text = ''): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
