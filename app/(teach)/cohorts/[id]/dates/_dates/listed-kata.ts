/** What the course form knows about a kata. */
import type { PlannedKata } from '#content/course/plan-faults.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { parentOf } from '#content/kata-definition/numbering.ts';
import type { ExamUse } from '#server/cohorts/assignment/exam-uses.ts';
import type { PartialCredit } from './partial-notes.ts';

export interface ListedKata extends PlannedKata, Pick<Kata, 'limitMinutes' | 'fromMemory'> {
  /** Whether it stands under another kata. */
  indented: boolean;
  partial: PartialCredit | null;
  use?: ExamUse;
}

export function listedKata(kata: Kata, partial: PartialCredit | null, use?: ExamUse): ListedKata {
  const { slug, title, languages, stages, limitMinutes, fromMemory } = kata;
  return {
    slug,
    title,
    languages,
    stages,
    limitMinutes,
    fromMemory,
    indented: parentOf(kata) !== undefined,
    partial,
    use,
  };
}
