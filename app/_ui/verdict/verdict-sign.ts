/** The glyph, tone and words that stand for a verdict: in its heading, on its tab and in the window's title. */
import { CircleCheck } from 'lucide-react';
import { failedStepText, type Lesson } from '#contract/verdict/lesson.ts';
import { asLesson } from '#contract/verdict/steps.ts';
import { headwayOf, shownOutcome } from '#contract/verdict/shown-outcome.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { outcomes, type Sign, signOf } from '../signs/status.tsx';

export function verdictSignOf({ verdict, lesson }: { verdict: Verdict; lesson?: Lesson | undefined }): Sign {
  const shown = asLesson(verdict);
  // "Runtime error" says more than that the step failed.
  const hasThrown = shown.kind === 'crashed' && lesson?.turn === 'tried';
  if (lesson && !hasThrown) return lessonSignOf(lesson);
  return signOf(shownOutcome(shown), headwayOf(shown));
}

function lessonSignOf({ turn, before, current, titles }: Lesson): Sign {
  switch (turn) {
    case 'gained':
      return { tone: 'held', glyph: CircleCheck, word: `${stepsNamed(before + 1, current)} passed` };
    case 'untried':
      return outcomes[current === 0 ? 'not-started' : 'right-so-far'];
    case 'tried':
      return { ...outcomes.failed, word: failedStepText(current, titles.length) };
  }
}

function stepsNamed(first: number, last: number): string {
  if (first === last) return `Step ${last}`;
  return `Steps ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;
}
