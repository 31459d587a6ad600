/** An exam in payments on Redis, in a cohort whose zone is UTC. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { APIRequestContext } from '@playwright/test';
import Papa from 'papaparse';
import { minuteMs } from '#contract/time-units.ts';

export const kata = 'payments-on-redis';

export const solution = readFileSync(
  join(import.meta.dirname, '../../../content/katas', kata, 'solutions/plain.js'),
  'utf8',
);

/** The wall-clock time this many minutes from now, such as `2027-02-12T10:30`. */
export const inMinutes = (minutes: number): string =>
  new Date(Date.now() + minutes * minuteMs).toISOString().slice(0, 16);

/** An assignment's column in the gradebook's file, by email. */
export async function exportedPoints(
  instructor: APIRequestContext,
  cohort: string,
  assignment = kata,
): Promise<Record<string, string>> {
  const file = await instructor.get(`/cohorts/${cohort}/export/gradebook.csv`);
  const { data } = Papa.parse<Record<string, string>>(await file.text(), { header: true, skipEmptyLines: true });
  return Object.fromEntries(data.map((row) => [row['email']!, row[`${assignment.replaceAll('-', '_')}_points`]!]));
}
