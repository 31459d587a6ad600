/** What the course form says below a kata that gives partial credit. Pure. */
import { roundPoints } from '#content/course/points.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { counted } from '#contract/text/counted.ts';

export interface PartialCredit {
  stages: number;
  /** What earns one more share (content/course/shares.ts). Null if the kata asks for nothing else. */
  rest: string | null;
  /** How many learners have verdicts that lack today's stages. */
  unstaged: number;
}

/** Null for a kata without stages. */
export function partialCreditOf({ stages, requirement, explanation }: Kata, unstaged = 0): PartialCredit | null {
  if (!stages?.length) return null;
  const asked = [
    requirement?.demand === 'two-passes-one-from-memory' && 'both passes',
    requirement?.demand === 'pass-with-argument' && 'the argument',
    explanation && 'the sentence',
  ];
  return { stages: stages.length, rest: asked.filter(Boolean).join(' with ') || null, unstaged };
}

/** `points` is NaN while the field is invalid. */
export function partialNotes({ stages, rest, unstaged }: PartialCredit, points: number): string[] {
  if (Number.isNaN(points)) return [];
  const exact = points / (stages + Number(rest !== null));
  const share = roundPoints(exact);
  const each = `${share === exact ? '' : 'About '}${counted(share, 'point')} for each of its ${stages} stages`;
  const worth = rest === null ? `${each}.` : `${each}, and ${share} for ${rest}.`;
  if (unstaged === 0) return [worth];
  return [
    worth,
    `${counted(unstaged, 'learner has', 'learners have')} timed failures whose verdicts lack today’s stages. Ask an operator to run “regrade”, which supplies them.`,
  ];
}
