/** Finds the cohort that `kata push` sends a kata to. */
import type { z } from 'zod';
import { operations } from '#contract/api/operations.ts';
import type { cohortSchema } from '#contract/api/resources.ts';
import { UsageError } from '../grade/exit-code.ts';
import { shown } from '../grade/paint.ts';
import { askSite, type Site } from '../submit/ask-site.ts';

type Cohort = z.infer<typeof cohortSchema>;

const idPattern = /(?:^|\/cohorts\/)([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})(?:$|[/?#])/i;

/** Of 200 cohorts each. It ends a list that never would. */
const pagesMax = 50;

/** `wanted` is an id, the address of one of the cohort's pages, or its name. Returns the id, or throws a `UsageError`. */
export async function chooseCohort(site: Site, wanted: string | undefined): Promise<string> {
  const id = idPattern.exec(wanted ?? '')?.[1];
  if (id !== undefined) return id.toLowerCase();
  const open = (await listCohorts(site)).filter(({ archived }) => !archived);
  const led = open.filter(({ role, assistant }) => role === 'instructor' && !assistant);
  // Only an operator sees cohorts without a role in them. Those that they lead themselves come first.
  const choices = [...led, ...open.filter(({ role }) => role === null)];
  if (choices.length === 0)
    throw new UsageError('This token’s owner leads no open cohort. Ask one of its instructors to push the kata.');
  const usual = led.length > 0 ? led : choices;
  const fitting = wanted === undefined ? usual : choices.filter(({ name }) => name === wanted);
  if (fitting.length === 1) return fitting[0]!.id;
  for (const one of fitting.length > 0 ? fitting : choices) site.warn(`  ${one.id}  ${shown(one.name)}`);
  const why = fitting.length > 0 ? 'Several cohorts fit.' : `You lead no open cohort named “${wanted}”.`;
  throw new UsageError(`${why} Choose one of those above with --cohort ID.`);
}

async function listCohorts(site: Site): Promise<Cohort[]> {
  const cohorts: Cohort[] = [];
  const query = new URLSearchParams({ limit: '200' });
  for (let page = 0; page < pagesMax; page++) {
    const { items, next } = await askSite(site, `/cohorts?${query}`, operations.listCohorts.answer);
    cohorts.push(...items);
    if (next === null) break;
    query.set('cursor', next);
  }
  return cohorts;
}
