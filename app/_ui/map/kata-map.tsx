'use client';
/**
 * The map: a column per track, and a card per kata. Without styles, it is a list of lists. As a server component, its
 * markup would be sent twice. Its links are plain, because a visitor's must load whole pages.
 */
import { Fragment, type ReactNode } from 'react';
import { KataPicture } from './kata-picture.tsx';
import type { CardFacts, TrackFacts } from './map-facts.ts';

interface KataMapProps {
  /** From `mapFacts`. */
  facts: string;
  /** Whether to mark the required katas. */
  withStandard?: boolean;
  /** The slug of the kata that the reader should take next. */
  next?: string | null;
  /** The slugs of the katas and variants that they have solved. */
  solved?: readonly string[];
  /** How far they are, by a track's id. */
  progress?: Readonly<Record<string, ReactNode>>;
  /** Likewise, by a kata's slug. */
  notes?: Readonly<Record<string, ReactNode>>;
}

export function KataMap({ facts, withStandard = true, next, solved = [], progress, notes }: KataMapProps) {
  const standingOf = (slug: string) => (solved.includes(slug) ? 'solved' : slug === next ? 'next' : undefined);
  return (
    <div className="kata-map">
      {(JSON.parse(facts) as TrackFacts[]).map(({ id, title, cards }) => (
        <section key={id} id={id}>
          <header>
            <h3>{title}</h3>
            {progress?.[id]}
          </header>
          <ol>
            {cards.map((card) => (
              <li key={card.slug} data-kata={card.slug} data-standing={standingOf(card.slug)}>
                <Card card={card} withStandard={withStandard} solved={solved} />
                {notes?.[card.slug]}
              </li>
            ))}
          </ol>
        </section>
      ))}
    </div>
  );
}

function Card({ card, withStandard, solved }: { card: CardFacts; withStandard: boolean; solved: readonly string[] }) {
  const { slug, title, summary, effort, required, variants, levels } = card;
  return (
    <>
      <KataPicture slug={slug} />
      <h4>
        <a href={`/katas/${slug}`}>{title}</a>
      </h4>
      <p>{summary}</p>
      <small>
        {required && withStandard && <b className="tag tag-ai">Required</b>}
        {` ${effort}`}
      </small>
      {variants && (
        <small>
          {variants.map((variant, index) => (
            <Fragment key={variant.slug}>
              {index === 0 ? 'Also ' : ' or '}
              <a href={`/katas/${variant.slug}`}>{variant.name}</a>
              {solved.includes(variant.slug) && ' (solved)'}
            </Fragment>
          ))}
        </small>
      )}
      {levels && (
        <small>
          <a href={`/learn#${slug}`}>{`Break it: ${levels} levels`}</a>
        </small>
      )}
    </>
  );
}
