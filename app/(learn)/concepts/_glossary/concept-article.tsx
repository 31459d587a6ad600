/** A concept's definition, its picture, a story of it going wrong, and the concepts it is confused with. */
import type { ReactNode } from 'react';
import { type GlossaryEntry, isConceptId } from '#content/concepts/concept.ts';
import { glossaryEntry } from '#content/concepts/glossary.ts';
import { conceptNumber } from '#content/katas/outage-postmortem/citations.ts';
import { Link } from '#ui/controls/link.tsx';

export function ConceptArticle({ concept, picture }: { concept: GlossaryEntry; picture: ReactNode }) {
  const { id, name, definition, goesWrong, confusedWith } = concept;
  return (
    <article>
      <h1>
        {isConceptId(id) && (
          <span className="mr-3 font-serif font-normal text-ink-3">
            <span className="sr-only">Concept </span>
            {conceptNumber(id)}
          </span>
        )}
        {name}
      </h1>
      <p className="prose mt-4">{definition}</p>
      {picture}
      <h2 className="mt-8 mb-2 text-14">How it goes wrong</h2>
      <p className="prose">{goesWrong}</p>
      <h2 className="mt-8 mb-2 text-14">Often confused with</h2>
      <dl className="border-t border-line">
        {confusedWith.map(({ id: other, difference }) => (
          <div key={other} className="border-b border-line py-3">
            <dt>
              <Link href={`/concepts/${other}`}>{glossaryEntry(other).name}</Link>
            </dt>
            <dd className="prose prose-close mt-1">{difference}</dd>
          </div>
        ))}
      </dl>
    </article>
  );
}
