/** The home page's rows without their summaries, and with the passes that would solve a kata another way. */
import { Fragment } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { onService } from '#content/kata-definition/variants.ts';
import { familyRows } from '#content/standing/family-rows.ts';
import { isSolved } from '#content/standing/family-steps.ts';
import { isFluent, missingForFluent, timesInTime, type MissingPass } from '#content/standing/fluent.ts';
import type { NextBestStep } from '#content/standing/standing.ts';
import type { Progress } from '#server/work/standing/progress.ts';
import { Link } from '#ui/controls/link.tsx';
import { FamilyRow, type Line } from '#ui/standing/family-row.tsx';

export function KataRows({ progress: { read, scores, katas, course } }: { progress: Progress }) {
  const { work } = read;
  const isSet = ({ slug }: Kata): boolean => course.set.includes(slug);
  // The standard already asks for each first pass.
  const missing = missingForFluent(work, katas).filter(({ kata }) => timesInTime(work, kata) > 0);
  const rows = familyRows({ work, scores, isFluent: isFluent(work, katas) }, katas, katas);
  const lineOf = (kata: Kata): Line => ({
    slug: kata.slug,
    title: kata.title,
    solved: isSolved(work, kata.slug),
    optional: !kata.required && !isSet(kata),
    notes: <AnotherWay missing={missing.find((one) => one.kata === kata)} katas={katas} />,
  });
  const serviceOf = (kata: Kata) => ({ slug: kata.slug, title: onService(kata), solved: isSolved(work, kata.slug) });
  return (
    <section aria-label="Katas">
      <ol>
        {rows.map(({ kata, variants, family }) => (
          <FamilyRow
            key={kata.slug}
            {...family}
            kata={lineOf(kata)}
            summary={null}
            variants={variants.filter(isSet).map(lineOf)}
            services={variants.filter((one) => !isSet(one)).map(serviceOf)}
          />
        ))}
      </ol>
      <p className="mt-3 max-w-[80ch] text-13 text-ink-3">
        Another way means a second pass in time: in another language, on a service such as etcd, or of another outage.
        TypeScript and JavaScript are one language here. Take every required kata that far, and each is marked Fluent.
      </p>
    </section>
  );
}

/** The row already names the kata. */
function shortNameOf(way: NextBestStep, { title }: Kata, katas: readonly Kata[]): string {
  const variant = katas.find(({ slug, variantOf }) => variantOf && way.kind === 'begin' && slug === way.kata);
  return variant ? onService(variant) : way.title.replace(`${title} in `, 'in ');
}

const AnotherWay = ({ missing, katas }: { missing: MissingPass | undefined; katas: readonly Kata[] }) =>
  missing && (
    <p className="text-13 leading-6 text-ink-2">
      Another way:{' '}
      {missing.ways.map((way, index, all) => (
        <Fragment key={way.href}>
          {index > 0 && (index === all.length - 1 ? ' or ' : ', ')}
          <Link href={way.href}>{shortNameOf(way, missing.kata, katas)}</Link>
        </Fragment>
      ))}
    </p>
  );
