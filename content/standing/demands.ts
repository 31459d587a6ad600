/** Measures a learner's work against each kind of demand that a requirement can make. Pure. */
import { withAnd } from '#contract/text/lists.ts';
import type { Kata } from '../kata-definition/kata.ts';
import type { Requirement } from '../kata-definition/requirement.ts';
import { argumentLeastWords } from '../prose/argument.ts';
import { analysesOf, attemptsOf, attemptsWithArgument, explanationsOf, isWhole } from './evidence.ts';
import { awaitsWriter, type Evidence, type RequirementStanding } from './standing.ts';
import type { WorkItem } from './work.ts';

interface Progress extends Pick<RequirementStanding, 'have' | 'need' | 'evidence'> {
  /** Tells the learner what is left. Call it only if `have` is less than `need`. */
  missing: () => string;
}

type Work = readonly WorkItem[];

/** `katas` supplies the titles that `missing` names. */
export function progressTowards(requirement: Requirement, work: Work, katas: readonly Kata[]): Progress {
  const kata = requirement.katas[0]!;
  switch (requirement.demand) {
    case 'pass':
      return onePass(work, kata);
    case 'two-passes-one-from-memory':
      return twoPasses(work, kata);
    case 'pass-with-argument':
      return passWithArgument(work, kata);
    case 'two-analyses':
      return twoAnalyses(work, kata);
    case 'explanations':
      return explanations(work, requirement.katas, katas);
  }
}

const thatCount = <T extends Evidence>(evidence: readonly T[]): T[] =>
  evidence.filter(({ counting }) => counting.kind === 'counts');

/** Only a text that an instructor will read awaits a review. */
const awaited = (evidence: readonly Evidence[]): string =>
  evidence.some((one) => one.kind !== 'attempt' && one.counting.kind === 'waits' && !awaitsWriter(one.writing!))
    ? 'awaiting review'
    : 'ready to check';

function onePass(work: Work, kata: string): Progress {
  const evidence = attemptsOf(work, kata);
  const missing = () => 'Pass it once within the time limit.';
  return { have: Math.min(thatCount(evidence).filter(isWhole).length, 1), need: 1, evidence, missing };
}

/** A pass from memory may cover only a part of the kata, so one of the two must be whole. */
function twoPasses(work: Work, kata: string): Progress {
  const evidence = attemptsOf(work, kata);
  const passes = thatCount(evidence);
  const remembered = passes.some(({ attempt }) => attempt.mode === 'from-memory');
  const whole = passes.some(isWhole);
  const missing = () => {
    if (passes.length === 0) return 'Pass it in two timed attempts, one of them from memory.';
    if (!whole) return 'Pass the whole kata in a timed attempt.';
    return remembered ? 'Pass it in one more attempt, timed or from memory.' : 'Pass it once more, from memory.';
  };
  return { have: Math.min(passes.length, remembered && whole ? 2 : 1), need: 2, evidence, missing };
}

/** The pass and the argument count as two parts, and must come from the same attempt. */
function passWithArgument(work: Work, kata: string): Progress {
  const evidence = attemptsWithArgument(work, kata);
  const passed = thatCount(attemptsOf(work, kata));
  const parts = thatCount(evidence).length > 0 ? 2 : passed.length > 0 ? 1 : 0;
  const missing = () => {
    if (parts === 0)
      return 'Pass it within the time limit and submit your argument for why it is safe in the same attempt.';
    return passed.some(({ attempt }) => attempt.end === null)
      ? 'Submit your argument before time runs out.'
      : `Pass it again and submit an argument of at least ${argumentLeastWords} words in the same attempt.`;
  };
  return { have: parts, need: 2, evidence, missing };
}

function twoAnalyses(work: Work, kata: string): Progress {
  const evidence = analysesOf(work, kata);
  const accepted = thatCount(evidence).length;
  const missing = () => {
    const waiting = evidence.filter(({ counting }) => counting.kind === 'waits').length;
    if (accepted + waiting === 0) return 'Analyse two different incidents, each in a timed attempt.';
    if (accepted + waiting === 1) return 'Analyse a different incident in a timed attempt.';
    return `${waiting === 1 ? 'One analysis is' : 'Both analyses are'} ${awaited(evidence)}.`;
  };
  return { have: Math.min(accepted, 2), need: 2, evidence, missing };
}

function explanations(work: Work, slugs: readonly string[], katas: readonly Kata[]): Progress {
  const evidence = explanationsOf(work, slugs);
  const missing = () => {
    const left = evidence.filter(({ counting }) => counting.kind === 'does-not-count');
    if (left.length === 0) return `Your written work is ${awaited(evidence)}.`;
    const titles = left.map(({ kata }) => katas.find(({ slug }) => slug === kata)?.title ?? kata);
    return `Explain ${withAnd(titles)} in one sentence${left.length > 1 ? ' each' : ''}.`;
  };
  return { have: thatCount(evidence).length, need: slugs.length, evidence, missing };
}
