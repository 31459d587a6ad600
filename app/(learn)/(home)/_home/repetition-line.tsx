/** The next repetition, for a learner who has met the standard. */
import type { Kata } from '../../../../content/kata.ts';
import { wayInto } from '../../../../content/standing/next-best-step.ts';
import { type Language, languageRecords } from '../../../../contract/languages.ts';
import { Link } from '../../../_ui/link.tsx';
import { dueWords } from './due-words.ts';
import type { Home } from './load-home.ts';

export function RepetitionLine({ kata, dueAt, language, now }: NonNullable<Home['repetition']> & { now: Date }) {
  const { href, how } = wayToRepeat(kata, language);
  return (
    <p className="mt-4 text-ink-2">
      To make it stick, repeat <Link href={href}>{kata.title}</Link>
      {how} {dueWords(dueAt, now.getTime())}.{language && ' A second language counts towards Fluent.'}
    </p>
  );
}

/** A new language needs the contract, so that attempt is timed. From memory, it might also cover only a part. */
function wayToRepeat(kata: Kata, language: Language | null): { href: string; how: string } {
  if (kata.languages.length === 0) return { href: `/katas/${kata.slug}`, how: '' };
  if (language === null) return { href: wayInto(kata, 'from-memory').href, how: ' from memory' };
  return { href: `${wayInto(kata, 'timed').href}&language=${language}`, how: ` in ${languageRecords[language].name}` };
}
