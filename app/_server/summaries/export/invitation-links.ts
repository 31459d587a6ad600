/** Exports a cohort's unused invitation links as a file. */
import { awaited } from '#contract/roster/person.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { listPeople } from '#server/cohorts/roster/queries.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { byteOrderMark, csvLines } from './formats.ts';

/**
 * Returns CSV, or null unless the cohort exists and the actor manages it. The links use the host from the request's
 * `headers`.
 */
export async function selectOptionalLinks(actor: Actor, cohortId: string, headers: Headers): Promise<string | null> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null) return null;
  const site = siteOf(headers);
  const people = (await listPeople(cohort.id)).filter(awaited);
  const rows = people.map(({ name, email, code, studentId, section }) => [
    name,
    email,
    `${site}/invited/${code}`,
    studentId,
    section,
  ]);
  return byteOrderMark + csvLines([['name', 'email', 'link', 'student_id', 'section'], ...rows]);
}

/**
 * The origin by which the browser reached this site, to match the links that it copies. Prefers the configured URL if
 * its host matches, because that knows about an https proxy.
 */
function siteOf(headers: Headers): string {
  const published = process.env['NEXTAUTH_URL'] ?? '';
  const host = headers.get('x-forwarded-host') ?? headers.get('host');
  if (host === null || (URL.canParse(published) && new URL(published).host === host)) return published;
  return `${headers.get('x-forwarded-proto') ?? 'http'}://${host}`;
}
