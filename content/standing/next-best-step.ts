/** Chooses the step that advances a standing most. Pure. */
import type { Mode } from '../../contract/attempt.ts';
import { findExplanationTask } from '../prose/explanations.ts';
import type { Kata } from '../kata.ts';
import { countInWords } from './count-in-words.ts';
import type { WritingRecord } from './standing-record.ts';
import { awaitsWriter, type NextBestStep, type RequirementStanding } from './standing.ts';

/** A step, and the requirement that it belongs to. */
export interface RequirementStep {
  standing: RequirementStanding;
  step: NextBestStep;
}

/** The first of `nextSteps`, or why there is none. */
export const nextBestStep = (
  requirements: readonly RequirementStanding[],
  katas: readonly Kata[],
  justPassed?: string,
): NextBestStep => nextSteps(requirements, katas, justPassed)[0]?.step ?? nothingToBegin(requirements);

/**
 * At most one step per requirement, best first. Nearly finished work comes first: an argument to add to a running
 * attempt, a self-assessment, a returned text, a sentence about a kata while it is fresh. Untouched requirements
 * follow, then partly met ones. Repeating a kata comes last, because from memory means little on the day of the first
 * pass.
 */
export function nextSteps(
  requirements: readonly RequirementStanding[],
  katas: readonly Kata[],
  justPassed?: string,
): RequirementStep[] {
  const unmet = requirements.filter(({ state }) => state !== 'met');
  if (unmet.length === 0) return [];
  const fresh = requirements.filter(({ state }) => state === 'met').flatMap(({ requirement }) => requirement.katas);
  const inOrder = [
    ...unmet.filter(({ state }) => state === 'open'),
    ...unmet.filter(({ state }) => state === 'partly'),
    ...unmet.filter(({ state }) => state === 'in-review'),
  ];
  const openOnly = inOrder.filter(({ state }) => state === 'open').length === 1;
  const all = [
    ...stepsOf(unmet, (one) => resume(one, katas)),
    ...stepsOf(unmet, assess),
    ...stepsOf(requirements, assessArgument),
    ...stepsOf(unmet, revise),
    ...stepsOf(unmet, (one) => explain(one, katas, (kata) => kata === justPassed)),
    ...stepsOf(unmet, (one) => explain(one, katas, (kata) => fresh.includes(kata))),
    ...stepsOf(inOrder, (one) => begin(one, katas, openOnly && one.state === 'open')),
  ];
  return all.filter((one) => one === all.find(({ standing }) => standing === one.standing));
}

const stepsOf = (
  requirements: readonly RequirementStanding[],
  stepOf: (standing: RequirementStanding) => NextBestStep | null,
): RequirementStep[] =>
  requirements.flatMap((standing) => {
    const step = stepOf(standing);
    return step === null ? [] : [{ standing, step }];
  });

/** The attempt has passed and is still open: only the argument is missing. */
function resume({ evidence }: RequirementStanding, katas: readonly Kata[]): NextBestStep | null {
  for (const one of evidence) {
    if (one.kind !== 'attempt' || one.attempt.end !== null || one.counting.kind !== 'does-not-count') continue;
    if (one.counting.why !== 'no-argument' && one.counting.why !== 'argument-too-short') continue;
    const { kata } = one.attempt;
    return {
      kind: 'resume',
      kata,
      title: titleOf(kata, katas),
      text: 'Your code passed. Submit your argument before time runs out.',
      act: 'Continue attempt',
      href: `/katas/${kata}`,
    };
  }
  return null;
}

function assess({ evidence }: RequirementStanding): NextBestStep | null {
  for (const { writing } of proseOf(evidence, 'waits'))
    if (awaitsWriter(writing)) return assessStep(writing, 'It counts once you’ve compared it with the key.');
  return null;
}

/** An argument counts as soon as it is submitted, but outside a cohort only its writer will ever check it. */
function assessArgument({ evidence }: RequirementStanding): NextBestStep | null {
  const [best] = evidence;
  if (best?.kind !== 'attempt' || best.counting.kind !== 'counts' || best.argument === null) return null;
  if (!awaitsWriter(best.argument)) return null;
  return assessStep(best.argument, 'It already counts. Compare it with the key to see what it misses.');
}

const assessStep = ({ id, kind, kata }: WritingRecord, text: string): NextBestStep => ({
  kind: 'assess',
  kata,
  title: `Assess your ${kind}`,
  text,
  act: 'Compare with the key',
  href: `/writings/${id}`,
});

function revise({ evidence }: RequirementStanding): NextBestStep | null {
  const returned = proseOf(evidence, 'does-not-count').find(
    ({ counting }) => counting.kind === 'does-not-count' && counting.why === 'returned',
  );
  if (!returned) return null;
  const { writing } = returned;
  return {
    kind: 'revise',
    kata: writing.kata,
    title: `Revise your ${writing.kind}`,
    text: 'It was returned. Read the feedback, then submit a revision.',
    act: 'Read feedback',
    href: hrefOf(writing),
  };
}

const proseOf = (evidence: RequirementStanding['evidence'], kind: 'waits' | 'does-not-count') =>
  evidence.flatMap((one) =>
    one.kind !== 'attempt' && one.writing && one.counting.kind === kind
      ? [{ counting: one.counting, writing: one.writing }]
      : [],
  );

const hrefOf = ({ kind, id, kata }: { kind: string; id: string; kata: string }): string =>
  kind === 'explanation' ? `/explanations/${kata}` : `/writings/${id}`;

function explain(
  { evidence }: RequirementStanding,
  katas: readonly Kata[],
  which: (kata: string) => boolean,
): NextBestStep | null {
  const unwritten = evidence.find((one) => one.kind === 'explanation' && one.writing === null && which(one.kata));
  if (unwritten?.kind !== 'explanation') return null;
  const { kata } = unwritten;
  return {
    kind: 'explain',
    kata,
    title: `One sentence on ${titleOf(kata, katas)}`,
    text: findExplanationTask(kata)?.question ?? 'Explain its core technique.',
    act: 'Write the sentence',
    href: `/explanations/${kata}`,
  };
}

/** Null if all the missing work awaits review, or if the kata isn't open yet. */
function begin(standing: RequirementStanding, katas: readonly Kata[], openOnly: boolean): NextBestStep | null {
  const { requirement, missing, evidence } = standing;
  const isOpen = (slug: string) => katas.some((kata) => kata.slug === slug && kata.status === 'open');
  if (requirement.demand === 'explanations') return explain(standing, katas, isOpen);
  const kata = katas.find(({ slug }) => slug === requirement.katas[0] && isOpen(slug));
  if (!kata || missing === null) return null;
  const waiting = evidence.filter(({ counting }) => counting.kind === 'waits').length;
  if (standing.have + waiting >= standing.need) return null;
  const text = openOnly ? `${missing} This is the only requirement with nothing accepted or awaiting review.` : missing;
  const about = { kind: 'begin', kata: kata.slug, title: kata.title, text } as const;
  if (kata.languages.length === 0) return { ...about, act: 'Choose an incident', href: `/katas/${kata.slug}` };
  const mode = modeOf(standing);
  // The link shows the prompt and starts no clock, so its label must not say “start”.
  const act = mode === 'from-memory' ? 'From memory' : 'Open kata';
  const href = `/katas/${kata.slug}?start=${mode}`;
  return { ...about, act: `${act}, ${kata.limitMinutes} min`, href };
}

/** From memory if the requirement needs that, and the learner has passed but never from memory. */
function modeOf({ requirement, evidence }: RequirementStanding): Exclude<Mode, 'practice'> {
  const passes = evidence.filter(({ counting }) => counting.kind === 'counts');
  const remembered = passes.some((one) => one.kind === 'attempt' && one.attempt.mode === 'from-memory');
  const needsMemory = requirement.demand === 'two-passes-one-from-memory';
  return needsMemory && passes.length > 0 && !remembered ? 'from-memory' : 'timed';
}

function nothingToBegin(requirements: readonly RequirementStanding[]): NextBestStep {
  const unmet = requirements.filter(({ state }) => state !== 'met');
  if (unmet.length === 0)
    return {
      kind: 'complete',
      kata: null,
      title: `All ${countInWords(requirements)} requirements are met`,
      text: 'Your record of completion tells an employer what you did, and lets them verify it.',
      act: 'Get your record',
      href: '/standing#record',
    };
  return {
    kind: 'wait',
    kata: null,
    act: 'See what’s due',
    href: '/',
    title: unmet.some(({ state }) => state === 'in-review')
      ? 'Your part is done'
      : 'The remaining katas aren’t open yet',
    text: unmet.some(({ state }) => state === 'in-review')
      ? 'Your remaining work is awaiting review. In the meantime, repeat anything that’s due.'
      : 'In the meantime, repeat anything that’s due.',
  };
}

const titleOf = (slug: string, katas: readonly Kata[]): string =>
  katas.find((kata) => kata.slug === slug)?.title ?? slug;
