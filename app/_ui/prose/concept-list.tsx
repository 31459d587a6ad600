/** Concepts by name. Each opens to show its meaning, also without scripts. */
import { ChevronRight } from 'lucide-react';
import { conceptIds, type ConceptId } from '#content/concepts/concept.ts';
import { conceptOf } from '#content/concepts/concepts.ts';
import { Fold } from '../prompt/prompt-view.tsx';
import { smallIcon } from '../signs/icon.ts';

export function ConceptList({ ids }: { ids: readonly ConceptId[] }) {
  return (
    <ul className="concepts">
      {ids.map(conceptOf).map(({ id, name, definition }) => (
        <li key={id} data-concept={id}>
          <details>
            <summary>
              <ChevronRight {...smallIcon} />
              {name}
            </summary>
            <p>{definition}</p>
          </details>
        </li>
      ))}
    </ul>
  );
}

export const ConceptsFold = () => (
  <Fold title="The 15 concepts" inside="what each means">
    <ConceptList ids={conceptIds} />
  </Fold>
);
