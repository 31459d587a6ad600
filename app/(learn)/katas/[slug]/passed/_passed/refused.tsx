/** Replaces the solutions while the learner may not see them. */
import { findKata } from '#content/catalogue.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { RefusedSolutions } from '#server/solution/queries.ts';
import { modeNames } from '#ui/attempt/mode-words.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';

export function Refused({ kata, why }: { kata: Kata; why: RefusedSolutions }) {
  const { title, text, act } = wordsOf(kata, why);
  return (
    <div className="mx-auto mt-12 flex max-w-[44ch] flex-col items-center text-center" data-refused={why.kind}>
      <EmptyRing />
      <h1 className="mt-4 text-20 tracking-normal">{title}</h1>
      <p className="mt-1 text-ink-2">{text}</p>
      <Link
        href={`/katas/${why.kind === 'exam' ? why.exam : kata.slug}`}
        className={buttonClass({ look: 'primary' }, 'mt-4')}
      >
        {act}
      </Link>
    </div>
  );
}

function wordsOf(kata: Kata, why: RefusedSolutions): Record<'title' | 'text' | 'act', string> {
  switch (why.kind) {
    case 'not-passed':
      return {
        title: 'Solutions open after a pass',
        text: `Pass ${kata.title}, in practice or against the clock, to compare your code with other solutions.`,
        act: 'Open kata',
      };
    case 'exam':
      return {
        title: 'Solutions are closed for your exam',
        text: `They stay closed until you have sat your exam on ${findKata(why.exam)!.title}, or its window has closed.`,
        act: 'Go to the exam',
      };
    case 'attempt-open':
      return {
        title: 'Solutions are hidden during an attempt',
        text: `Your ${modeNames[why.attempt.mode].toLowerCase().replace(' ', '-')} attempt at ${kata.title} is still open. End it to see them.`,
        act: 'Continue attempt',
      };
  }
}
