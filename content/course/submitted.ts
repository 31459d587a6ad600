/**
 * When a learner had submitted everything that a kata asks for. Only the times of submissions enter, so a slow review
 * makes nobody late: a returned text keeps the date of its first version, even if another analysis replaces it. Pure.
 */
import type { KataRequirement } from '../kata-definition/requirement.ts';
import { argumentLeastWords } from '../prose/argument.ts';
import { analysesOf, attemptsOf, countsInTime, explanationsOf, isWhole } from '../standing/evidence.ts';
import type { AttemptEvidence, Evidence } from '../standing/standing.ts';
import { countedIncident, type AttemptItem, type WorkItem, type WritingItem } from '../standing/work.ts';

export type Submitted =
  /** `in-review`: a review could make it `met`. `returned`: the learner must revise a text first. In ms since 1970. */
  { kind: 'met' | 'in-review' | 'returned'; atMs: number } | { kind: 'open' };

/** What a kata asks for. */
export interface Parts {
  /** The kata's requirement, or one pass if it has none. */
  work: Submitted;
  /** Null if the kata asks for none. */
  sentence: Submitted | null;
}

type Work = readonly WorkItem[];

/** These functions take `Infinity` to mean "not yet", so that `Math.min` and `Math.max` combine moments. */
const never = Infinity;

const submitted = (atMs: number, kind: Exclude<Submitted['kind'], 'open'> = 'met'): Submitted =>
  atMs < never ? { kind, atMs } : { kind: 'open' };

export const submittedMsOf = (part: Submitted): number => (part.kind === 'open' ? never : part.atMs);

/** How far the reviews have got with texts of which `need` must be accepted. */
function reviewed(evidence: readonly Evidence[], need: number) {
  const count = (kind: Evidence['counting']['kind']) =>
    evidence.filter(({ counting }) => counting.kind === kind).length;
  if (count('counts') >= need) return 'met';
  return count('counts') + count('waits') >= need ? 'in-review' : 'returned';
}

/** Mirrors `progressTowards` in standing/demands.ts, which says whether a demand is met but not since when. */
export function workOf(work: Work, kata: string, demand: KataRequirement['demand']): Submitted {
  if (demand === 'two-analyses') return twoAnalyses(work, kata);
  const passes = attemptsOf(work, kata).filter(({ counting }) => counting.kind === 'counts');
  const wholeMs = Math.min(...passes.filter(isWhole).map(passedMs));
  switch (demand) {
    case 'pass':
      return submitted(wholeMs);
    case 'two-passes-one-from-memory': {
      const rememberedMs = Math.min(...passes.filter(({ attempt }) => attempt.mode === 'from-memory').map(passedMs));
      return submitted(Math.max(wholeMs, rememberedMs, second(passes.map(passedMs))));
    }
    case 'pass-with-argument': {
      const argued = passes.map((pass) => ({ pass, argument: argumentOf(work, pass.attempt) }));
      const atMs = Math.min(...argued.map(({ pass, argument }) => Math.max(passedMs(pass), submittedMsOf(argument))));
      return submitted(atMs, argued.some(({ argument }) => argument.kind === 'met') ? 'met' : 'returned');
    }
  }
}

export function sentenceOf(work: Work, kata: string): Submitted {
  const versions = textsOf(work, 'explanation').filter((text) => text.kata === kata);
  return submitted(firstMs(versions), reviewed(explanationsOf(versions, [kata]), 1));
}

function twoAnalyses(work: Work, kata: string): Submitted {
  const texts = textsOf(work, 'analysis');
  const evidence = analysesOf(work, kata);
  const inTime = evidence
    .filter(
      ({ counting }) => counting.kind !== 'does-not-count' || ['returned', 'same-incident'].includes(counting.why),
    )
    .flatMap(({ attempt, incident }) =>
      texts.filter((text) => text.attempt?.id === attempt.id && text.incident === incident),
    );
  const perIncident = [...Map.groupBy(inTime, countedIncident).values()];
  return submitted(second(perIncident.map(firstMs)), reviewed(evidence, 2));
}

/** An argument needs no acceptance, but the cohort's return holds until a new version arrives, however late. */
export function argumentOf(work: Work, attempt: AttemptItem): Submitted {
  const versions = textsOf(work, 'argument')
    .filter((text) => text.attempt?.id === attempt.id && text.words >= argumentLeastWords)
    .toSorted((one, other) => one.at.getTime() - other.at.getTime());
  const atMs = earliestMs(versions.filter(({ at }) => countsInTime(attempt, at)));
  const review = versions.at(-1)?.review;
  return submitted(atMs, review?.kind === 'returned' && review.byCohort ? 'returned' : 'met');
}

const textsOf = (work: Work, kind: WritingItem['kind']): WritingItem[] =>
  work.filter((item): item is WritingItem => item.kind === kind);

const passedMs = ({ submission }: AttemptEvidence): number => submission.at.getTime();
const earliestMs = (work: Work): number => Math.min(...work.map(({ at }) => at.getTime()));
const firstMs = (versions: readonly WritingItem[]): number =>
  earliestMs(versions.filter(({ review }) => review.kind !== 'incomplete'));
const second = (momentsMs: readonly number[]): number => momentsMs.toSorted((one, other) => one - other)[1] ?? never;
