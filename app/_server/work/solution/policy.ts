/** Who may see a kata's own solutions. */
import { isGivenUp } from '#content/standing/evidence.ts';
import type { AttemptItem, WorkItem, SubmissionItem } from '#content/standing/work.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { examBehind, findHiding, howLong, type Hiding } from '#domain/work/access/hiding.ts';
import { learnsIn, type OwnMembership, type BriefMembership } from '#domain/work/access/own-courses.ts';
import { onlyTeaches } from '#server/cohorts/cohort/own-memberships.ts';

export type SolutionAccess =
  /** `pass` is the latest one. An instructor may have none. */
  | { kind: 'shown'; pass: SubmissionItem | null }
  /** The learner has no pass and needs none, but must ask, so that nothing spoils the kata by accident. */
  | { kind: 'on-request' }
  /** The attempt may be at another kata of the family. */
  | { kind: 'attempt-open'; attempt: AttemptItem }
  /** One of the learner's cohorts keeps them closed until a pass. */
  | { kind: 'not-passed' }
  /** An exam closes them. `until` completes a sentence, as in "until your exam ends". */
  | { kind: 'exam'; until: string };

/** An instructor of an open cohort needs no pass, unless they also learn in one, where a pass may earn them credit. */
export const needsNoPass = (places: readonly BriefMembership[]): boolean => onlyTeaches(places).length > 0;

export type PlaceWithRule = BriefMembership & Pick<OwnMembership, 'closedUntilPass'>;

/** A cohort's own kata always needs a pass. For ours, the strictest of a learner's open cohorts decides. */
export const mustPass = (kata: string, places: readonly PlaceWithRule[]): boolean =>
  isOwnKata(kata) || places.some((place) => learnsIn(place) && place.closedUntilPass);

/**
 * An exam closes the solutions first, and then a clock in the kata's family. Otherwise any pass of the whole kata shows
 * them, even in practice or overtime, unless its attempt was given up. `work` is oldest first.
 */
export function accessToSolutions(
  kata: string,
  { attempts, work }: { attempts: readonly AttemptItem[]; work: readonly WorkItem[] },
  places: readonly PlaceWithRule[],
  hidings: readonly Hiding[],
): SolutionAccess {
  const hiding = findHiding(hidings, kata);
  if (hiding && examBehind(hiding)) return { kind: 'exam', until: howLong(hiding) };
  const attempt = clockInFamily(kata, attempts, hidings);
  if (attempt) return { kind: 'attempt-open', attempt };
  const pass = keptPasses(kata, work).findLast(({ part }) => part === null) ?? null;
  if (pass || needsNoPass(places)) return { kind: 'shown', pass };
  return { kind: mustPass(kata, places) ? 'not-passed' : 'on-request' };
}

export type AskedAccess = Exclude<SolutionAccess, { kind: 'on-request' }>;

export const onceAsked = (access: SolutionAccess): AskedAccess =>
  access.kind === 'on-request' ? { kind: 'shown', pass: null } : access;

const familySlug = (kata: string): string => publicKatas.find(kata)?.variantOf ?? kata;

/**
 * An attempt runs until its row says that it has ended, so a last-moment grant of time finds nothing revealed. One from
 * memory comes first, because it hides the most. An instructor's trial of an exam closes nothing.
 */
function clockInFamily(kata: string, attempts: readonly AttemptItem[], hidings: readonly Hiding[]) {
  const trials = hidings.flatMap((one) => (one.kind === 'trial' ? one.attempt : []));
  const open = attempts.filter(
    (one) => one.end === null && familySlug(one.kata) === familySlug(kata) && !trials.includes(one.id),
  );
  return open.find(({ mode }) => mode === 'from-memory') ?? open.find(({ mode }) => mode === 'timed');
}

/** The passes whose attempt was not given up. */
export const keptPasses = (kata: string, work: readonly WorkItem[]): SubmissionItem[] =>
  work.filter(
    (item): item is SubmissionItem =>
      item.kind === 'submission' && item.kata === kata && item.outcome === 'passed' && !isGivenUp(item.attempt),
  );
