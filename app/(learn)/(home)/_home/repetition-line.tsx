/** The next repetition, for a learner who has met the standard. */
import type { Kata } from '../../../../content/kata.ts';
import { wayInto } from '../../../../content/standing/next-best-step.ts';
import { Link } from '../../../_ui/link.tsx';
import { dueWords } from './due-words.ts';

export function RepetitionLine({ kata, dueAt, now }: { kata: Kata; dueAt: number; now: Date }) {
  const code = kata.languages.length > 0;
  return (
    <p className="mt-4 text-ink-2">
      To make it stick, repeat{' '}
      <Link href={code ? wayInto(kata, 'from-memory').href : `/katas/${kata.slug}`}>{kata.title}</Link>
      {code && ' from memory'} {dueWords(dueAt, now.getTime())}.
    </p>
  );
}
