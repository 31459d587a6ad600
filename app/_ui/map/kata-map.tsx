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
  slug: string;
  /** The catalogue, with its usual limits. */
  katas: readonly Kata[];
  standing?: 'next' | 'solved' | undefined;
  /** Whether to mark it as required, if it is. */
  withStandard?: boolean;
  /** The slugs of those of its variants that the reader has solved. */
  solvedVariants?: readonly string[];
  /** The reader's own progress. */
  children?: ReactNode;
}

// Next refuses to bundle it for a server component, so Node loads it.
const { renderToStaticMarkup } = await import(/* turbopackIgnore: true */ 'react-dom/server');

/** A kata's facts take few forms, and are most of the page's elements, so each form is rendered once. */
const rendered = new Map<string, string>();

export function KataCard({ slug, katas, standing, withStandard = true, solvedVariants = [], children }: KataCardProps) {
  const key = [slug, withStandard, ...solvedVariants].join();
  if (!rendered.has(key))
    rendered.set(key, renderToStaticMarkup(<KataFacts {...{ slug, katas, withStandard, solvedVariants }} />));
  return (
    <li data-kata={slug} data-standing={standing}>
      <div dangerouslySetInnerHTML={{ __html: rendered.get(key)! }} />
      {children}
    </li>
  );
}

function KataFacts({
  slug,
  katas,
  withStandard,
  solvedVariants,
}: Required<Omit<KataCardProps, 'standing' | 'children'>>) {
  const kata = katas.find((one) => one.slug === slug)!;
  const { title, summary, limitMinutes, required } = kata;
  const prerequisites = prerequisitesOf(kata, katas).map((one) => one.title.replace(/^An? /, (a) => a.toLowerCase()));
  const variants = variantsOf(kata, katas);
  const levels = levelCounts[slug];
  return (
    <>
      <KataPicture slug={slug} />
      <h4>
        <a href={`/katas/${slug}`}>{title}</a>
      </h4>
      <p>{summary}</p>
      <small>
        {required && withStandard && <b className="tag tag-ai">Required</b>} {limitMinutes} min
        {prerequisites.length > 0 && ` · Builds on ${withAnd(prerequisites)}`}
      </small>
      {variants.length > 0 && (
        <small>
          {variants.map((variant, index) => (
            <Fragment key={variant.slug}>
              {index === 0 ? 'Also ' : ' or '}
              <a href={`/katas/${variant.slug}`}>{onService(variant)}</a>
              {solvedVariants.includes(variant.slug) && ' (solved)'}
            </Fragment>
          ))}
        </small>
      )}
      {levels && (
        <small>
          <a href={`/learn#${slug}`}>Break it: {levels} levels</a>
        </small>
      )}
    </>
  );
}
