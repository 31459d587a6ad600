/** Chooses the step that advances a standing most. Pure. */
import type { Mode } from '#contract/attempt/attempt.ts';
import { writingNoun } from '#contract/text/writing-noun.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { countInWords } from './count-in-words.ts';
import { isGivenUp } from './evidence.ts';
import { awaitsWriter, type NextBestStep, type PlannedKata, type RequirementStanding } from './standing.ts';
import { countedIncident, type WritingItem } from './work.ts';

/** A step, and the requirement that it belongs to. */
export interface RequirementStep {
  standing: RequirementStanding;
  step: NextBestStep;
}

/** The first of `neededSteps`, or why there is none. */
export const nextBestStep = (
  requirements: readonly RequirementStanding[],
  katas: readonly PlannedKata[],
  justPassed?: string,
): NextBestStep => neededSteps(requirements, katas, justPassed)[0]?.step ?? nothingToBegin(requirements);

/** The step that the standard needs for one kata: its own requirement first, then its explanation. */
export function stepForKata(
  requirements: readonly RequirementStanding[],
  katas: readonly PlannedKata[],
  kata: string,
): RequirementStep | null {
  const own = neededSteps(requirements, katas).filter(({ step }) => step.kata === kata);
  return own.find(({ standing }) => standing.requirement.demand !== 'explanations') ?? own[0] ?? null;
}

/**
 * Every step that brings the standard closer, best first. Nearly finished work comes first: an argument to add to a
 * running attempt, a self-assessment, a returned text, a kata's explanation while it is fresh. Untouched requirements
 * follow, then partly met ones, because from memory means little on the day of the first pass. A course may leave a
 * kata out, so that `katas` no longer requires it. Its steps then come last, unless its clock is running. An attempt
 * whose points are nearly due comes before other attempts.
 */
export function neededSteps(
  requirements: readonly RequirementStanding[],
  katas: readonly PlannedKata[],
  justPassed?: string,
): RequirementStep[] {
  const unmet = requirements.filter(({ state }) => state !== 'met');
  const fresh = requirements.filter(({ state }) => state === 'met').flatMap(({ requirement }) => requirement.katas);
  const unhurried = unmet.filter(({ clock }) => clock !== 'urgent');
  const inOrder = [
    ...unmet.filter(({ clock }) => clock === 'urgent'),
    ...unhurried.filter(({ state }) => state === 'open'),
    ...unhurried.filter(({ state }) => state === 'partly'),
    ...unhurried.filter(({ state }) => state === 'in-review'),
  ];
  const steps = [
    ...stepsOf(unmet, (one) => assess(one, katas)),
    ...stepsOf(unmet, (one) => revise(one, katas)),
    ...stepsOf(unmet, (one) => explain(one, katas, (kata) => kata === justPassed)),
    ...stepsOf(unmet, (one) => explain(one, katas, (kata) => fresh.includes(kata))),
    ...stepsOf(inOrder, (one) => begin(one, katas)),
  ];
  const isRequired = ({ step }: RequirementStep) => isAskedFor(step, katas);
  return [
    ...stepsOf(unmet, (one) => resume(one, katas)),
    ...steps.filter(isRequired),
    ...steps.filter((one) => !isRequired(one)),
  ];
}

export const isAskedFor = ({ kata, href }: NextBestStep, katas: readonly PlannedKata[]): boolean =>
  katas.some(
    ({ slug, required, isUntimed }) => slug === kata && required && !(isUntimed && href === sentenceHref(slug)),
  );

const sentenceHref = (kata: string): string => `/explanations/${kata}`;

const stepsOf = (
  requirements: readonly RequirementStanding[],
  stepsFor: (standing: RequirementStanding) => NextBestStep[],
): RequirementStep[] => requirements.flatMap((standing) => stepsFor(standing).map((step) => ({ standing, step })));

/** Whether the requirement needs more work than already counts or awaits review. */
export const isOwed = ({ have, need, evidence }: RequirementStanding): boolean =>
  have + evidence.filter(({ counting }) => counting.kind === 'waits').length < need;

/** The attempt has passed and is still open: only the argument is missing. */
const resume = ({ evidence, untimed }: RequirementStanding, katas: readonly Kata[]): NextBestStep[] =>
  evidence.flatMap((one) => {
    if (one.kind !== 'attempt' || one.attempt.end !== null || one.counting.kind !== 'does-not-count') return [];
    if (one.counting.why !== 'no-argument' && one.counting.why !== 'argument-too-short') return [];
    const { kata } = one.attempt;
    return {
      kind: 'resume',
      kata,
      title: titleOf(kata, katas),
      text: `Your code passed. Submit your argument${untimed ? '' : ' before time runs out'}.`,
      act: 'Continue attempt',
      href: `/katas/${kata}`,
    };
  });

const assess = ({ evidence }: RequirementStanding, katas: readonly Kata[]): NextBestStep[] =>
  proseOf(evidence)
    .filter(({ counting, writing }) => counting.kind === 'waits' && awaitsWriter(writing))
    .map(({ writing }) => assessStep(writing, katas));

/** Names the kata too, because a step also shows on other katas' pages. */
const textName = ({ kind, kata }: Pick<WritingItem, 'kind' | 'kata'>, katas: readonly Kata[]): string =>
  `${writingNoun(kind)} for ${titleOf(kata, katas)}`;

const assessStep = ({ id, kind, kata }: WritingItem, katas: readonly Kata[]): NextBestStep => ({
  kind: 'assess',
  kata,
  title: `Check your ${textName({ kind, kata }, katas)}`,
  text: 'Compare it with what a good answer covers.',
  act: `Check your ${writingNoun(kind)}`,
  href: hrefOf({ kind, id, kata }),
});

/** Skips a revision that would add nothing, because other texts already cover the requirement or its incident. */
function revise(standing: RequirementStanding, katas: readonly Kata[]): NextBestStep[] {
  if (!isOwed(standing)) return [];
  const texts = proseOf(standing.evidence);
  const covered = texts.flatMap(
    ({ counting, writing }) => (counting.kind !== 'does-not-count' && countedIncident(writing)) || [],
  );
  return texts
    .filter(({ counting }) => counting.kind === 'does-not-count' && counting.why === 'returned')
    .filter(({ writing }) => !covered.some((incident) => incident === countedIncident(writing)))
    .map(({ writing }) => ({
      kind: 'revise',
      kata: writing.kata,
      title: `Revise your ${textName(writing, katas)}`,
      ...revisionWords(writing),
      href: hrefOf(writing),
    }));
}

/** A writer who checked their own text has no feedback to read. */
function revisionWords({ kind, review }: WritingItem): Pick<NextBestStep, 'text' | 'act'> {
  const lead = `Your ${writingNoun(kind)} needs another try.`;
  return review.kind === 'returned' && review.by.kind === 'writer'
    ? { text: `${lead} Add what your check found missing.`, act: `Revise your ${writingNoun(kind)}` }
    : { text: `${lead} Read the feedback, then submit a revision.`, act: 'Read feedback' };
}

const proseOf = (evidence: RequirementStanding['evidence']) =>
  evidence.flatMap((one) => {
    const writing = one.kind === 'attempt' ? one.argument : one.writing;
    return writing ? [{ counting: one.counting, writing }] : [];
  });

const hrefOf = ({ kind, id, kata }: { kind: string; id: string; kata: string }): string =>
  kind === 'explanation' ? sentenceHref(kata) : `/writings/${id}`;

const explain = (
  { evidence }: RequirementStanding,
  katas: readonly Kata[],
  which: (kata: string) => boolean,
): NextBestStep[] =>
  evidence.flatMap((one) => {
    if (one.kind !== 'explanation' || one.writing !== null || !which(one.kata)) return [];
    const { kata } = one;
    return {
      kind: 'explain',
      kata,
      title: `Explain ${titleOf(kata, katas)}`,
      text:
        katas.find(({ slug }) => slug === kata)?.explanation?.question ?? 'Explain its core technique in one sentence.',
      act: 'Write your sentence',
      href: sentenceHref(kata),
    };
  });

/** Empty if all the missing work awaits review, or if the kata is locked. */
function begin(standing: RequirementStanding, katas: readonly PlannedKata[]): NextBestStep[] {
  const { requirement, missing } = standing;
  const isOpen = (slug: string) => katas.some((kata) => kata.slug === slug && !kata.isLocked);
  if (requirement.demand === 'explanations') return explain(standing, katas, isOpen);
  const kata = katas.find(({ slug }) => slug === requirement.katas[0] && isOpen(slug));
  if (!kata || missing === null || !isOwed(standing)) return [];
  const about = { kind: 'begin', kata: kata.slug, title: kata.title, text: missing } as const;
  if (kata.languages.length === 0) return [{ ...about, ...wayInto(kata, 'timed') }];
  if (standing.untimed) return [{ ...about, ...wayInto(kata, 'practice') }];
  const mode = modeOf(standing);
  const practice = standing.clock
    ? `${missing} You can practise first, but practice earns no points.`
    : 'Read the idea, then write the code at your own pace. Practice has no time limit.';
  const text = mode === 'practice' ? practice : missing;
  // Straight after a pass, the bare title would look like a loop.
  const title = mode === 'practice' ? kata.title : `${kata.title}, ${mode === 'timed' ? 'timed' : 'from memory'}`;
  return [{ ...about, title, text, ...wayInto(kata, mode) }];
}

/** A link that opens a kata with a mode selected. It starts no clock, so its label must not say “start”. */
export function wayInto({ slug, languages, limitMinutes }: Kata, mode: Mode): Pick<NextBestStep, 'act' | 'href'> {
  if (languages.length === 0) return { act: 'Choose an incident', href: `/katas/${slug}` };
  const acts = {
    practice: 'Open kata',
    timed: `Timed, ${limitMinutes} min`,
    'from-memory': `From memory, ${limitMinutes} min`,
  };
  return { act: acts[mode], href: `/katas/${slug}?start=${mode}` };
}

/** Practice until a first pass, or until points are nearly due. After that, the mode that the requirement still needs. */
function modeOf({ requirement, evidence, clock }: RequirementStanding): Mode {
  const passes = evidence
    .filter((one) => one.kind === 'attempt')
    .filter(({ attempt, submission }) => submission.outcome === 'passed' && !isGivenUp(attempt));
  if (passes.length === 0 && clock !== 'urgent' && clock !== 'again') return 'practice';
  const modes = passes.filter(({ counting }) => counting.kind === 'counts').map(({ attempt }) => attempt.mode);
  const needsMemory = requirement.demand === 'two-passes-one-from-memory' && !modes.includes('from-memory');
  return needsMemory && modes.length > 0 ? 'from-memory' : 'timed';
}

function nothingToBegin(requirements: readonly RequirementStanding[]): NextBestStep {
  const unmet = requirements.filter(({ state }) => state !== 'met');
  if (unmet.length === 0)
    return {
      kind: 'complete',
      kata: null,
      title: `All ${countInWords(requirements)} requirements are met`,
      text: 'Your record of completion lists what you did.',
      act: 'Get your record',
      href: '/standing#record',
    };
  const inReview = unmet.some(({ state }) => state === 'in-review');
  return {
    kind: 'wait',
    kata: null,
    title: unmet.some(isOwed) ? 'The remaining katas aren’t open yet' : 'Your part is done',
    text: `${inReview ? 'Your remaining work is awaiting review. ' : ''}In the meantime, spot concepts in short stories.`,
    act: 'Try the quiz',
    href: '/spotting',
  };
}

const titleOf = (slug: string, katas: readonly Kata[]): string =>
  katas.find((kata) => kata.slug === slug)?.title ?? slug;
