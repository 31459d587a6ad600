/** The next repetition, for a learner who has met the standard. */
import { Fragment } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { onService } from '#content/kata-definition/variants.ts';
import type { SecondWay } from '#content/standing/distinctions.ts';
import { wayInto } from '#content/standing/next-best-step.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { counted } from '#contract/text/counted.ts';
import { Link } from '#ui/controls/link.tsx';
import type { Home } from './load-home.ts';

const dayMs = 86_400_000;

/** "in 6 days", or "today" once it is due. Counts 24-hour days, because the server doesn't know the reader's zone. */
export const dueWords = (dueAt: number, now: number): string =>
  dueAt > now ? `in ${counted(Math.ceil((dueAt - now) / dayMs), 'day')}` : 'today';

export function RepetitionLine({ kata, dueAt, second, now }: NonNullable<Home['repetition']> & { now: Date }) {
  const ways = waysToRepeat(kata, second);
  return (
    <p className="mt-4 text-ink-2">
      To make it stick, repeat{' '}
      {ways.map(({ href, how }, index) => (
        <Fragment key={href}>
          {index > 0 && (index < ways.length - 1 ? ', ' : ' or ')}
          <Link href={href}>{index === 0 ? `${kata.title} ${how}`.trim() : how}</Link>
        </Fragment>
      ))}{' '}
      {dueWords(dueAt, now.getTime())}.
      {second &&
        ` ${second.variants.length > 0 ? 'A timed pass of any of these' : 'A second language'} counts towards Fluent.`}
    </p>
  );
}

/**
 * A new language needs the contract, so that attempt is timed. From memory, it might also cover only a part. A variant
 * may be new to the learner, so its own page chooses the mode.
 */
function waysToRepeat(kata: Kata, second: SecondWay | null): { href: string; how: string }[] {
  if (kata.languages.length === 0) return [{ href: `/katas/${kata.slug}`, how: '' }];
  if (second === null) return [{ href: wayInto(kata, 'from-memory').href, how: 'from memory' }];
  const { language, variants } = second;
  const services = variants.map((variant) => ({ href: `/katas/${variant.slug}`, how: onService(variant) }));
  if (language === null) return services;
  const href = `${wayInto(kata, 'timed').href}&language=${language}`;
  return [{ href, how: `in ${languageTraits[language].name}` }, ...services];
}
