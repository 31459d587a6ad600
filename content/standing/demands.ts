/**
 * Measures a learner's work against each kind of demand: how much is met, since when, and what is unmet. Standing and
 * grades both derive from it. Pure.
 */
import { withAnd } from '#contract/text/lists.ts';
import type { Kata } from '../kata-definition/kata.ts';
import type { Requirement } from '../kata-definition/requirement.ts';
import { argumentLeastWords } from '../prose/argument.ts';
import { analysesOf, attemptsOf, countsInTime, explanationsOf, isWhole, withArguments } from './evidence.ts';
import type { Missing } from './missing-words.ts';
import { awaitsWriter, type AttemptEvidence, type Evidence, type RequirementStanding } from './standing.ts';
import { countedIncident, type AttemptItem, type WorkItem, type WritingItem } from './work.ts';

export interface Progress extends Pick<RequirementStanding, 'have' | 'need' | 'evidence'> {
  /**
   * `open`: some work is still to be submitted. `in-review`: a review could make it `met`. `returned`: the learner must
   * revise a text first.
   */
  status: 'met' | 'in-review' | 'returned' | 'open';
  /**
   * When all of the work had been submitted, or `Infinity` while it is open. A slow review makes nobody late: a
   * returned text keeps the date of its first version, even if another analysis replaces it.
   */
  submittedMs: number;
  /** What the learner must still submit, in the order in which one would do it. */
  unmet: readonly Missing[];
  /** Says what is left in a sentence, with the titles of these katas. Call it only if `have` is less than `need`. */
  advice: (katas: readonly Kata[]) => string;
  /** Whether all that it asks for besides one pass is met, for this attempt's code. Absent if it asks for no more. */
  isRestMet?: (attempt: AttemptItem | null) => boolean;
}

type Work = readonly WorkItem[];

export function progressTowards({ demand, katas }: Pick<Requirement, 'demand' | 'katas'>, work: Work): Progress {
  switch (demand) {
    case 'pass':
      return onePass(work, katas[0]!);
    case 'two-passes-one-from-memory':
      return twoPasses(work, katas[0]!);
    case 'pass-with-argument':
      return passWithArgument(work, katas[0]!);
    case 'two-analyses':
      return twoAnalyses(work, katas[0]!);
    case 'explanations':
      return explanations(work, katas);
  }
}

function onePass(work: Work, kata: string): Progress {
  const evidence = attemptsOf(work, kata);
  const submittedMs = Math.min(...thatCount(evidence).filter(isWhole).map(passedMs));
  const isMet = submittedMs < Infinity;
  return {
    have: Number(isMet),
    need: 1,
    evidence,
    status: isMet ? 'met' : 'open',
    submittedMs,
    unmet: isMet ? [] : ['pass'],
    advice: () => 'Pass it once within the time limit.',
  };
}

/** A pass from memory may cover only a part of the kata, so one of the two must be whole. */
function twoPasses(work: Work, kata: string): Progress {
  const evidence = attemptsOf(work, kata);
  const passes = thatCount(evidence);
  const whole = passes.filter(isWhole);
  const remembered = passes.filter(isFromMemory);
  const firstMs = (some: readonly AttemptEvidence[]): number => Math.min(...some.map(passedMs));
  const submittedMs = Math.max(firstMs(whole), firstMs(remembered), secondEarliest(passes.map(passedMs)));
  const isMet = submittedMs < Infinity;
  const owed: Missing[] =
    remembered.length > 0 ? ['pass'] : whole.length > 0 ? ['from-memory'] : ['pass', 'from-memory'];
  return {
    have: isMet ? 2 : Math.min(passes.length, 1),
    need: 2,
    evidence,
    status: isMet ? 'met' : 'open',
    submittedMs,
    unmet: isMet ? [] : owed,
    advice() {
      if (passes.length === 0) return 'Pass it in two timed attempts, one of them from memory.';
      if (whole.length === 0) return 'Pass the whole kata in a timed attempt.';
      if (remembered.length === 0) return 'Pass it once more, from memory.';
      return 'Pass it in one more attempt, timed or from memory.';
    },
    isRestMet: () => isMet,
  };
}

/**
 * The pass and the argument count as two parts, and must come from the same attempt. An argument needs no acceptance,
 * but for points, the cohort's return holds until a new version arrives, however late.
 */
function passWithArgument(work: Work, kata: string): Progress {
  const attempts = attemptsOf(work, kata);
  const passes = thatCount(attempts);
  const versions = (attempt: AttemptItem): WritingItem[] =>
    texts(work, 'argument')
      .filter((text) => text.attempt?.id === attempt.id && text.words >= argumentLeastWords)
      .toSorted((one, other) => one.at.getTime() - other.at.getTime());
  const arguedMs = (attempt: AttemptItem): number =>
    earliestMs(versions(attempt).filter(({ at }) => countsInTime(attempt, at)));
  const isArgued = (attempt: AttemptItem | null): boolean => {
    if (attempt === null || arguedMs(attempt) === Infinity) return false;
    const { review } = versions(attempt).at(-1)!;
    return !(review.kind === 'returned' && review.byCohort);
  };
  const submittedMs = Math.min(...passes.map((pass) => Math.max(passedMs(pass), arguedMs(pass.attempt))));
  const status = submittedMs === Infinity ? 'open' : passes.some((one) => isArgued(one.attempt)) ? 'met' : 'returned';
  return {
    have: status === 'open' ? Math.min(passes.length, 1) : 2,
    need: 2,
    evidence: withArguments(attempts, work),
    status,
    submittedMs,
    unmet: owedTexts(status, passes.length === 0 ? ['pass', 'argument'] : ['argument'], 'new-argument'),
    advice() {
      if (passes.length === 0)
        return 'Pass it within the time limit and submit your argument for why it is safe in the same attempt.';
      return passes.some(({ attempt }) => attempt.end === null)
        ? 'Submit your argument before time runs out.'
        : `Pass it again and submit an argument of at least ${argumentLeastWords} words in the same attempt.`;
    },
    isRestMet: isArgued,
  };
}

function twoAnalyses(work: Work, kata: string): Progress {
  const evidence = analysesOf(work, kata);
  const accepted = thatCount(evidence).length;
  const waiting = thatWait(evidence).length;
  const inTime = evidence
    .filter(({ counting: one }) => one.kind !== 'does-not-count' || ['returned', 'same-incident'].includes(one.why))
    .flatMap(({ attempt, incident }) =>
      texts(work, 'analysis').filter((text) => text.attempt?.id === attempt.id && text.incident === incident),
    );
  const submittedMs = secondEarliest([...Map.groupBy(inTime, countedIncident).values()].map(firstCompleteMs));
  const status = submissionStatus(submittedMs, evidence, 2);
  return {
    have: Math.min(accepted, 2),
    need: 2,
    evidence,
    status,
    submittedMs,
    unmet: owedTexts(status, [accepted + waiting > 0 ? 'second-analysis' : 'analyses'], 'new-analysis'),
    advice() {
      if (accepted + waiting === 0) return 'Analyse two different incidents, each in a timed attempt.';
      if (accepted + waiting === 1) return 'Analyse a different incident in a timed attempt.';
      return `${waiting === 1 ? 'One analysis is' : 'Both analyses are'} ${waitingWords(evidence)}.`;
    },
    isRestMet: () => status === 'met',
  };
}

function explanations(work: Work, slugs: readonly string[]): Progress {
  const sentences = texts(work, 'explanation');
  const evidence = explanationsOf(sentences, slugs);
  const submittedMs = Math.max(...slugs.map((slug) => firstCompleteMs(sentences.filter(({ kata }) => kata === slug))));
  const status = submissionStatus(submittedMs, evidence, slugs.length);
  return {
    have: thatCount(evidence).length,
    need: slugs.length,
    evidence,
    status,
    submittedMs,
    unmet: owedTexts(status, ['sentence'], 'new-sentence'),
    advice(katas) {
      const left = evidence.filter(({ counting }) => counting.kind === 'does-not-count');
      if (left.length === 0) return `Your written work is ${waitingWords(evidence)}.`;
      const titles = left.map(({ kata }) => katas.find(({ slug }) => slug === kata)?.title ?? kata);
      return `Explain ${withAnd(titles)} in one sentence${left.length > 1 ? ' each' : ''}.`;
    },
  };
}

/** The least evidence that proves a met requirement, best first. The best pass is always a whole one. */
export function sufficientEvidence({ requirement: { demand }, evidence, need }: RequirementStanding): Evidence[] {
  const counted = thatCount(evidence);
  const remembered = demand === 'two-passes-one-from-memory' && counted.find(isFromMemory);
  if (remembered) return [remembered, ...counted.filter((one) => one !== remembered).slice(0, 1)];
  return counted.slice(0, demand === 'pass-with-argument' ? 1 : need);
}

/** How far the reviews have got with texts of which `need` must be accepted. */
function submissionStatus(submittedMs: number, evidence: readonly Evidence[], need: number): Progress['status'] {
  if (submittedMs === Infinity) return 'open';
  const accepted = thatCount(evidence).length;
  return accepted >= need ? 'met' : accepted + thatWait(evidence).length >= need ? 'in-review' : 'returned';
}

const owedTexts = (status: Progress['status'], ifOpen: Missing[], ifReturned: Missing): Missing[] =>
  status === 'open' ? ifOpen : status === 'returned' ? [ifReturned] : [];

/** Only a text that an instructor will read awaits a review. */
const waitingWords = (evidence: readonly Evidence[]): string =>
  thatWait(evidence).some((one) => one.kind !== 'attempt' && !awaitsWriter(one.writing!))
    ? 'awaiting review'
    : 'ready to check';

const thatCount = <T extends Evidence>(all: readonly T[]): T[] => all.filter((one) => one.counting.kind === 'counts');
export const thatWait = (all: readonly Evidence[]): Evidence[] => all.filter((one) => one.counting.kind === 'waits');
const isFromMemory = (one: Evidence): boolean => one.kind === 'attempt' && one.attempt.mode === 'from-memory';

const texts = (work: Work, kind: WritingItem['kind']): WritingItem[] =>
  work.filter((item): item is WritingItem => item.kind === kind);

const passedMs = ({ submission }: AttemptEvidence): number => submission.at.getTime();
const earliestMs = (work: Work): number => Math.min(...work.map(({ at }) => at.getTime()));
const firstCompleteMs = (versions: readonly WritingItem[]): number =>
  earliestMs(versions.filter(({ review }) => review.kind !== 'incomplete'));
const secondEarliest = (momentsMs: readonly number[]): number => momentsMs.toSorted((a, b) => a - b)[1] ?? Infinity;
