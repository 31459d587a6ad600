/** Concepts by name. Each opens to show its meaning, also without scripts. */
import { ChevronRight } from 'lucide-react';
import { conceptIds, type ConceptId } from '#content/concepts/concept.ts';
import { conceptOf } from '#content/concepts/concepts.ts';
import { citedIn } from '#content/katas/outage-postmortem/citations.ts';
import { Fold } from '../prompt/prompt-view.tsx';
import { smallIcon } from '../signs/icon.ts';

interface ConceptListProps {
  ids: readonly ConceptId[];
  /** The list shows which of them name each concept. */
  answers?: readonly string[];
}

export function ConceptList({ ids, answers = [] }: ConceptListProps) {
  const named = answers.map((answer) => citedIn([answer]));
  return (
    <ul className="concepts">
      {ids.map(conceptOf).map(({ id, name, definition }) => (
        <li key={id} data-concept={id}>
          <details>
            <summary>
              <ChevronRight {...smallIcon} />
              <span className="grow">{name}</span>{' '}
              <span className="num text-ink-3">
                {named.flatMap((found, index) => (found.includes(id) ? [`Q${index + 1}`] : [])).join(' ')}
              </span>
            </summary>
            <p>{definition}</p>
          </details>
        </li>
      ))}
    </ul>
  );
}

export const ConceptsFold = ({ answers }: Pick<ConceptListProps, 'answers'>) => (
  <Fold title="The 15 concepts" inside="what each means">
    <ConceptList ids={conceptIds} answers={answers} />
  </Fold>
);
