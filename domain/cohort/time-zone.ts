/** Decides which time zone a name means, whether an instructor types it or a cohort already holds it. */
import { z } from 'zod';
import { findZone, listZones, presentName, zoneWords } from '#contract/teaching/zones.ts';
import { computesWith } from '#contract/teaching/moment-of.ts';
import { withOr } from '#contract/text/lists.ts';

/**
 * The places that people mean by an abbreviation, likeliest first. Intl's readings will not do: it takes BST for Dhaka,
 * and EST for a zone without summer time.
 */
const places: readonly (readonly [abbreviations: string, ...zones: string[]])[] = [
  ['PT PST PDT', 'America/Los_Angeles'],
  ['MT MST MDT', 'America/Denver', 'America/Phoenix'],
  ['CT CDT', 'America/Chicago'],
  ['CST', 'America/Chicago', 'Asia/Shanghai'],
  ['ET EST EDT', 'America/New_York'],
  ['AST ADT', 'America/Halifax', 'Asia/Riyadh'],
  ['NST NDT', 'America/St_Johns'],
  ['AKST AKDT', 'America/Anchorage'],
  ['BRT', 'America/Sao_Paulo'],
  ['ART', 'America/Argentina/Buenos_Aires'],
  ['ECT', 'America/Guayaquil'],
  ['GMT', 'UTC', 'Europe/London'],
  ['BST', 'Europe/London', 'Asia/Dhaka'],
  ['WET WEST', 'Europe/Lisbon'],
  ['CET CEST', 'Europe/Berlin', 'Europe/Paris'],
  ['EET EEST', 'Europe/Athens'],
  ['MSK', 'Europe/Moscow'],
  ['WAT', 'Africa/Lagos'],
  ['SAST', 'Africa/Johannesburg'],
  ['IST', 'Asia/Kolkata', 'Europe/Dublin', 'Asia/Jerusalem'],
  ['PKT', 'Asia/Karachi'],
  ['SGT SST', 'Asia/Singapore'],
  ['HKT', 'Asia/Hong_Kong'],
  ['KST', 'Asia/Seoul'],
  ['AWST', 'Australia/Perth'],
  ['ACST ACDT', 'Australia/Adelaide', 'Australia/Darwin'],
  ['AEST AEDT', 'Australia/Sydney', 'Australia/Brisbane'],
  ['NZST NZDT', 'Pacific/Auckland'],
];

/** The zones that `name` may stand for, likeliest first. Each is one that dates can be computed in. */
function zonesMeantBy(name: string): string[] {
  const listed = places.find(([abbreviations]) => abbreviations.split(' ').includes(name.toUpperCase()));
  return (listed?.slice(1) ?? [findZone(name) ?? followAlias(name)]).filter(
    (zone): zone is string => zone !== null && computesWith(zone),
  );
}

/** Turns an alias such as US/Pacific into its zone. Null for an offset such as +05:30, which ignores summer time. */
function followAlias(name: string): string | null {
  if (!/^[A-Z]/i.test(name)) return null;
  try {
    return presentName(new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone);
  } catch {
    return null;
  }
}

/** An abbreviation leaves the place open, and so the days on which the clocks change. */
const isAbbreviation = (name: string): boolean => /^[A-Z]{2,4}$/i.test(name) && findZone(name) === null;

function refusalOf(meant: readonly string[]): string {
  if (meant.length === 0) return 'Unknown time zone. Choose one from the list, such as Europe/Lisbon.';
  const choices = withOr(meant.map(zoneWords));
  return `Choose a time zone by its place, so that dates follow its summer time. Did you mean ${choices}?`;
}

/** Reads a zone as it was typed, and gives its IANA name. It refuses an abbreviation, and suggests what was meant. */
export const timeZoneSchema = z.string().transform((typed, context) => {
  const name = typed.length > 100 ? '' : typed.trim().replaceAll(' ', '_');
  const meant = zonesMeantBy(name);
  if (meant[0] !== undefined && !isAbbreviation(name)) return meant[0];
  context.addIssue({ code: 'custom', message: refusalOf(meant) });
  return z.NEVER;
});

const offered = new Set(listZones());

/**
 * The zone of a stored cohort. It may hold an abbreviation, or a zone that this machine does not know, and its pages
 * must open all the same.
 */
export const storedZone = (name: string): string => (offered.has(name) ? name : (zonesMeantBy(name)[0] ?? 'UTC'));
