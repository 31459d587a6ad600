/** The map: a column per track, and a card per kata. Without styles, it is a list of lists. Its links are plain, because a
 * visitor's must load whole pages. */
import { Fragment, type ReactNode } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { prerequisitesOf, type Track } from '#content/kata-definition/tracks.ts';
import { onService, variantsOf } from '#content/kata-definition/variants.ts';
import { levelCounts } from '#content/levels/counts.ts';
import { withAnd } from '#contract/text/lists.ts';
import { KataPicture } from './kata-picture.tsx';

export const KataMap = ({ children }: { children: ReactNode }) => <div className="kata-map">{children}</div>;

interface TrackColumnProps {
  track: Track;
  /** How far the reader is. */
  aside?: ReactNode;
  children: ReactNode;
}

export const TrackColumn = ({ track: { id, title }, aside, children }: TrackColumnProps) => (
  <section id={id}>
    <header>
      <h3>{title}</h3>
      {aside}
    </header>
    <ol>{children}</ol>
  </section>
);

interface KataCardProps {
  kata: Kata;
  katas: readonly Kata[];
  standing?: 'next' | 'solved' | undefined;
  /** Whether to mark it as required, if it is. */
  withStandard?: boolean;
  /** Follows a variant's link. */
  afterVariant?: (variant: Kata) => ReactNode;
  /** The reader's own progress. */
  children?: ReactNode;
}

export function KataCard({ kata, katas, standing, withStandard = true, afterVariant, children }: KataCardProps) {
  const { slug, title, summary, limitMinutes, required } = kata;
  const prerequisites = prerequisitesOf(kata, katas).map((one) => one.title.replace(/^An? /, (a) => a.toLowerCase()));
  const variants = variantsOf(kata, katas);
  const levels = levelCounts[slug];
  return (
    <li data-kata={slug} data-standing={standing}>
      <KataPicture slug={slug} />
      <h4>
        <a href={`/katas/${slug}`}>{title}</a>
      </h4>
      <p>{summary}</p>
      <small>
        {required && withStandard && (
          <>
            <b className="tag tag-ai">Required</b>{' '}
          </>
        )}
        {`${limitMinutes} min${prerequisites.length > 0 ? ` · Builds on ${withAnd(prerequisites)}` : ''}`}
      </small>
      {(variants.length > 0 || levels) && (
        <small>
          {variants.map((variant, index) => (
            <Fragment key={variant.slug}>
              {index === 0 ? 'Also ' : ' or '}
              <a href={`/katas/${variant.slug}`}>{onService(variant)}</a>
              {afterVariant?.(variant)}
            </Fragment>
          ))}
          {variants.length > 0 && levels && <br />}
          {levels && <a href={`/learn#${slug}`}>{`Break it: ${levels} levels`}</a>}
        </small>
      )}
      {children}
    </li>
  );
}
