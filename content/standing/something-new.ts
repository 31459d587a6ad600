/** What a learner has yet to try beyond the standard: a sequel, a level of Break it or an optional kata. Pure. */
import type { Kata } from '../kata-definition/kata.ts';
import { parentOf } from '../kata-definition/numbering.ts';
import { kataFamily } from '../kata-definition/variants.ts';
import { isSolved, isSuccess } from './family-steps.ts';
import type { KataScores } from './level-scores.ts';
import { wayInto } from './next-best-step.ts';
import type { NextBestStep } from './standing.ts';
import type { AttemptItem, WorkItem } from './work.ts';

interface Done {
  /** Oldest first. */
  work: readonly WorkItem[];
  attempts: readonly AttemptItem[];
}

/** `open` are the katas that the learner may start. The least familiar comes first, and so a variant last. */
export function somethingNew(done: Done, scores: readonly KataScores[], open: readonly Kata[]): NextBestStep | null {
  const left = open.filter(({ slug, languages }) => languages.length > 0 && !isSolved(done.work, slug));
  // The kata that was passed last is freshest in the learner's mind.
  const passed = done.work
    .filter(isSuccess)
    .map(({ kata }) => kata)
    .toReversed();
  const after = (parent: 'sequelOf' | 'variantOf'): Kata | undefined =>
    passed.flatMap((slug) => left.find((kata) => kata[parent] === slug) ?? [])[0];
  return (
    stepInto(after('sequelOf')) ??
    nextLevel(done, scores, open) ??
    stepInto(left.find((kata) => parentOf(kata) === undefined) ?? after('variantOf'))
  );
}

const stepInto = (kata: Kata | undefined): NextBestStep | null =>
  kata ? { kind: 'begin', kata: kata.slug, title: kata.title, text: kata.summary, ...wayInto(kata, 'practice') } : null;

/** A whole pass opens a kata's levels under any cohort's rule, and a clock in its family closes them. */
function nextLevel(
  { work, attempts }: Done,
  scores: readonly KataScores[],
  open: readonly Kata[],
): NextBestStep | null {
  const running = attempts.filter(({ mode, end }) => mode !== 'practice' && end === null).map(({ kata }) => kata);
  const whole = work.filter((item) => item.kind === 'submission' && item.part === null);
  for (const { kata: slug, name, levels } of scores) {
    const kata = open.find((one) => one.slug === slug);
    const level = levels.find(({ best }) => best === null);
    if (!kata || !level || !isSolved(whole, slug)) continue;
    if (kataFamily(kata, open).some((one) => running.includes(one.slug))) continue;
    return {
      kind: 'play',
      kata: slug,
      title: `Break it, ${name}`,
      text: 'Change sides: play the network against a program with one bug.',
      act: `Play level ${level.number}`,
      href: `/break-it/${slug}/${level.number}`,
    };
  }
  return null;
}
