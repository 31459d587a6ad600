/**
 * Where each JavaScript mutant died when `npm run bench -- --shortest` last ran, kept in its kata's mutants folder. The
 * tests start their search there. A missing or outdated entry costs only time.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { linePerRecord } from '#contract/text/line-per-record.ts';
import { findKill, type KillSearch } from './find-kill.ts';
import { type Mutant, mutantsOf } from './mutants.ts';

/** A schedule's index, by mutant. */
type KnownKills = Record<string, number | undefined>;

const fileOf = (slug: string): string => join(import.meta.dirname, '../katas', slug, 'mutants/known-kills.json');

export const readKnownKills = (slug: string): KnownKills =>
  existsSync(fileOf(slug)) ? (JSON.parse(readFileSync(fileOf(slug), 'utf8')) as KnownKills) : {};

export async function recordKills(slug: string, search: KillSearch): Promise<void> {
  const kills: KnownKills = {};
  for (const mutant of await mutantsOf(slug)) kills[mutant.file] = await findKill(mutant, search);
  writeFileSync(fileOf(slug), linePerRecord(kills));
}

/** Whether one of the judge's schedules kills the mutant in this process. */
export async function killsEarly(mutant: Mutant, search: KillSearch, known: KnownKills): Promise<boolean> {
  for (const from of new Set([known[mutant.file] ?? 0, 0]))
    if ((await findKill(mutant, { ...search, from })) !== undefined) return true;
  return false;
}
