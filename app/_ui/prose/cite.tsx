/** A citation, shown as the concept's name. */
import type { ConceptId } from '#content/concepts/concept.ts';
import { conceptOf } from '#content/concepts/concepts.ts';

export function Cite({ concept }: { concept: ConceptId }) {
  return (
    <span className="cite" data-concept={concept}>
      <span className="sr-only">cites </span>
      {conceptOf(concept).name}
    </span>
  );
}
