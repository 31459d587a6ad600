/** The completion standard, assembled from the required katas, and a learner's standing against it. Pure. */
import { catalogue } from '../catalogue.ts';
import type { Kata } from '../kata-definition/kata.ts';
import type { Requirement } from '../kata-definition/requirement.ts';
import { progressTowards, thatWait } from './demands.ts';
import { requiredKatas } from './required-katas.ts';
import type { RequirementStanding, Standing } from './standing.ts';
import type { WorkItem } from './work.ts';

/** The only requirement that belongs to no single kata. */
export const everyExplanation: Requirement = {
  number: 5,
  demand: 'explanations',
  katas: requiredKatas,
  title: 'Each technique in one sentence',
  sentence: 'Each required kata’s core technique, explained in one accepted sentence.',
  plainWords: {
    title: 'Explaining it simply',
    task: 'Explain each of these techniques in one sentence, to a reader who does not know it.',
  },
};

const kataRequirements = catalogue.flatMap(({ slug, required, requirement }): Requirement[] =>
  required && requirement ? [{ ...requirement, katas: [slug] }] : [],
);

/** In order of number. Only passes within a time limit count: practice and overtime are only kept and shown. */
export const standard: readonly Requirement[] = [...kataRequirements, everyExplanation].sort(
  (a, b) => a.number - b.number,
);

/** A learner's standing on one requirement. `work` may be in any order, and needs only each attempt's first pass. */
export function standingOn(
  requirement: Requirement,
  work: readonly WorkItem[],
  katas: readonly Kata[],
): RequirementStanding {
  const { have, need, evidence, advice } = progressTowards(requirement, work);
  const state = have >= need ? 'met' : thatWait(evidence).length > 0 ? 'in-review' : have > 0 ? 'partly' : 'open';
  return { requirement, state, have, need, evidence, missing: state === 'met' ? null : advice(katas) };
}

/** A learner's standing on each requirement of the standard. */
export const requirementsOf = (work: readonly WorkItem[], katas: readonly Kata[] = catalogue): RequirementStanding[] =>
  standard.map((requirement) => standingOn(requirement, work, katas));

/** A learner's whole standing. `katas` says which katas they can start today. */
export function standingOf(work: readonly WorkItem[], katas: readonly Kata[] = catalogue): Standing {
  const requirements = requirementsOf(work, katas);
  return {
    requirements,
    met: requirements.filter(({ state }) => state === 'met').length,
    waiting: requirements.flatMap(({ evidence }) => thatWait(evidence)).length,
  };
}
