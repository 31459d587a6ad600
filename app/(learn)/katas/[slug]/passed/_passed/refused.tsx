/** Replaces the solutions while the learner may not see them, or has yet to ask. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import type { RefusedSolutions } from '#server/work/solution/queries.ts';
import { modeNames } from '#ui/attempt/mode-words.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';

export function RefusedNote({ kata, why }: { kata: Kata; why: RefusedSolutions }) {
  const { title, text, act, to } = wordsOf(kata, why);
  return (
    <div className="mx-auto mt-12 flex max-w-[44ch] flex-col items-center text-center">
      <EmptyRing />
      <h1 className="mt-4 text-20 tracking-normal">{title}</h1>
      <p className="mt-1 wrap-anywhere text-ink-2">{text}</p>
      <p className="mt-4 flex flex-wrap justify-center gap-2">
        {why.kind === 'on-request' && <ShowSolutions primary />}
        <Link href={to} className={buttonClass({ look: why.kind === 'on-request' ? 'plain' : 'primary' })}>
          {act}
        </Link>
      </p>
    </div>
  );
}

export const ShowSolutions = ({ primary = false }) => (
  <Link href="?solutions=show" replace scroll={false} className={buttonClass({ look: primary ? 'primary' : 'plain' })}>
    Show solutions
  </Link>
);

function wordsOf(kata: Kata, why: RefusedSolutions): Record<'title' | 'text' | 'act' | 'to', string> {
  switch (why.kind) {
    case 'on-request':
      return {
        title: 'See the solutions?',
        text: `They give away all of ${kata.title}. Looking costs you no progress, and your code stays as it is.`,
        act: 'Back to practice',
        to: `/katas/${kata.slug}`,
      };
    case 'not-passed':
      return {
        title: 'Solutions open after a pass',
        text: `A cohort that you joined keeps them closed until you pass ${kata.title}, in practice or against the clock.`,
        act: 'Open kata',
        to: `/katas/${kata.slug}`,
      };
    case 'exam':
      return {
        title: 'Solutions are closed for your exam',
        text: `They stay closed ${why.until}, or its window has closed.`,
        act: 'Go to the exam',
        to: '/exam',
      };
    case 'attempt-open':
      return {
        title: 'Solutions are hidden during an attempt',
        text: `Your ${modeNames[why.attempt.mode].toLowerCase().replace(' ', '-')} attempt at ${kata.own ? kata.title : publicKatas.titleOf(why.attempt.kata)} is still open. End it to see them.`,
        act: 'Continue attempt',
        to: `/katas/${why.attempt.kata}`,
      };
  }
}
