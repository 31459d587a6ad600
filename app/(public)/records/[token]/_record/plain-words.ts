/** A record for a reader who has never seen this site, such as an employer. Pure. */
import type { Requirement } from '#content/kata-definition/requirement.ts';
import { isAddedIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { standard } from '#content/standing/standard.ts';
import type { RecordEntry } from '#server/summaries/record/snapshot.ts';
import { listedNames } from '#ui/text/listed-names.ts';

/** Describes the requirement that a record stored under this number. Undefined if the standard no longer has it. */
export const whatWasAsked = (number: number): Requirement['plainWords'] | undefined =>
  standard.find((requirement) => requirement.number === number)?.plainWords;

/**
 * Names the installation by its host, which a reader can check and which names its institution. A cohort's name would
 * mislead: learners create their own records, and a cohort may count less.
 */
export function whoIssued(publicUrl: string): string {
  const host = URL.parse(publicUrl)?.host;
  return host ? `the Quorum Dojo site at ${host}` : 'this Quorum Dojo site';
}

/** Whether its writer accepted it, without a key. */
export const isUnchecked = (entry: RecordEntry): boolean =>
  entry.kind === 'analysis' && isAddedIncident(entry.incident) && entry.writing.accepted?.by === null;

export function whoAssessed(entries: readonly RecordEntry[]): string {
  const unchecked = entries.filter(isUnchecked).length;
  if (unchecked === 0) return whoAccepted(entries);
  const which =
    unchecked === 1
      ? 'one analysis had no key, so nobody checked it'
      : `${unchecked} analyses had no key, so nobody checked them`;
  return `${whoAccepted(entries)} However, ${which}.`;
}

/**
 * Names the reviewers who accepted the written work. Self-assessment is never passed off as a review. An instructor may
 * have read and returned a self-assessed text, so the words say only who accepted what.
 */
function whoAccepted(entries: readonly RecordEntry[]): string {
  const readers = entries.flatMap((entry) => {
    const accepted = (entry.kind === 'attempt' ? entry.argument : entry.writing)?.accepted;
    return accepted ? [accepted.by] : [];
  });
  const names = [...new Set(readers.filter((name) => name !== null))];
  if (names.length === 0)
    return 'The holder assessed their own written work against an answer key. No instructor accepted it.';
  const listed = listedNames(names);
  const own = readers.filter((name) => name === null).length;
  const role = names.length === 1 ? 'an instructor' : 'instructors';
  if (own === 0) return `${listed}, ${role} on this site, reviewed the written work.`;
  return `${listed}, ${role} on this site, accepted ${readers.length - own} of the ${readers.length} texts. The holder assessed the rest against an answer key.`;
}
