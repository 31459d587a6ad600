/** The line above a start page's title: the kata's track, its family and what it builds on. */
import { Fragment } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { listPrerequisites, findTrackId } from '#content/kata-definition/tracks.ts';
import { isVariant, kataFamily } from '#content/kata-definition/variants.ts';
import { trackTitles } from '#contract/folder/tracks.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { Link } from '#ui/controls/link.tsx';

/** An own kata has no track and no relatives. */
const ours = publicKatas.all;

/** `linked`: the page lies below the kata's own. */
export const KataLine = ({ kata, linked = false }: { kata: Kata; linked?: boolean }) => (
  <p className="text-13 wrap-anywhere text-ink-3">
    {kata.own ? 'Your course’s kata' : trackTitles[findTrackId(kata, ours)!]} ·{' '}
    {linked ? <Link href={`/katas/${kata.slug}`}>{kata.title}</Link> : kata.title}
    <Relatives kata={kata} />
    <Prerequisites kata={kata} />
  </p>
);

/** Links to the rest of the kata's family. */
function Relatives({ kata }: { kata: Kata }) {
  const others = kataFamily(kata, ours).filter(({ slug }) => slug !== kata.slug);
  const shown = isVariant(kata) ? others.filter((other) => !isVariant(other)) : others;
  if (shown.length === 0) return null;
  return (
    <span className="print:hidden">
      {isVariant(kata) ? ' · The same problem as ' : ' · The same problem on a data store: '}
      {shown.map((other, index) => (
        <Fragment key={other.slug}>
          {index > 0 && ' or '}
          <Link href={`/katas/${other.slug}`}>{isVariant(other) ? other.shortTitle : other.title}</Link>
        </Fragment>
      ))}
    </span>
  );
}

const Prerequisites = ({ kata }: { kata: Kata }) =>
  listPrerequisites(kata, ours).map(({ slug, title }, index) => (
    <span key={slug} className="print:hidden">
      {index === 0 ? ' · Builds on ' : ' and '}
      <Link href={`/katas/${slug}`}>{title}</Link>
    </span>
  ));
