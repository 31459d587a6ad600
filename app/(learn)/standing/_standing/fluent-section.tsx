/** What Fluent means, and the pass that each required kata still needs for it. */
import { Award } from 'lucide-react';
import { Fragment } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { onService } from '#content/kata-definition/variants.ts';
import { countInWords } from '#content/standing/count-in-words.ts';
import { isFluent, missingForFluent, timesInTime, type MissingPass } from '#content/standing/fluent.ts';
import type { NextBestStep } from '#content/standing/standing.ts';
import type { Progress } from '#server/work/standing/progress.ts';
import { Link } from '#ui/controls/link.tsx';
import { Status } from '#ui/signs/status.tsx';

export function FluentSection({ progress: { read, katas } }: { progress: Progress }) {
  const missing = missingForFluent(read.work, katas);
  // The site's languages may put Fluent out of reach.
  if (missing.length === 0 && !isFluent(read.work, katas)) return null;
  const required = katas.filter((kata) => kata.required);
  // The standard already asks for each first pass.
  const begun = missing.filter(({ kata }) => timesInTime(read.work, kata) > 0);
  const done = required.length - missing.length;
  return (
    <section aria-labelledby="fluent">
      <div className="flex flex-wrap items-baseline justify-between gap-x-4">
        <h2 id="fluent">Fluent</h2>
        {missing.length === 0 ? (
          <Status tone="met" glyph={Award} className="self-center">
            You are Fluent
          </Status>
        ) : (
          done > 0 && (
            <p className="text-13 text-ink-3">
              {done} of {required.length} katas done
            </p>
          )
        )}
      </div>
      <p className="mt-1 text-13 text-ink-2">
        Fluent means that you have solved each of the standard’s {countInWords(required)} katas twice within its time
        limit, in two different ways, such as in two languages.
      </p>
      {begun.length > 0 && (
        <ul className="progress-rows mt-4">
          {begun.map((one) => (
            <li key={one.kata.slug} data-kata={one.kata.slug}>
              <p className="font-medium">{one.kata.title}</p>
              <p className="text-13 leading-6 text-ink-2">
                <Task missing={one} katas={katas} />
              </p>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function Task({ missing: { kata, needs, ways }, katas }: { missing: MissingPass; katas: readonly Kata[] }) {
  const only = (words: string) => <Link href={ways[0]!.href}>{words}</Link>;
  switch (needs) {
    case 'incident':
      return <>Analyse {only('a second outage')} against the clock.</>;
    case 'attempt':
      return <>Pass it in {only('another timed attempt')}.</>;
    case 'way':
      return (
        <>
          Pass it against the clock{' '}
          {ways.map((way, index) => (
            <Fragment key={way.href}>
              {index > 0 && (index === ways.length - 1 ? ' or ' : ', ')}
              <Link href={way.href} className="whitespace-nowrap">
                {shortName(way, kata, katas)}
              </Link>
            </Fragment>
          ))}
          .
        </>
      );
  }
}

/** "in Python" or "on etcd", because the row already names the kata. */
function shortName(way: NextBestStep, { title }: Kata, katas: readonly Kata[]): string {
  const variant = katas.find(({ slug, variantOf }) => variantOf && slug === way.kata);
  return variant ? onService(variant) : way.title.replace(`${title} in `, 'in ');
}
