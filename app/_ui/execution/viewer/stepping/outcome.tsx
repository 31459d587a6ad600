/** An event's outcome, followed by the node's own fields that it changed: "sends 2 requests; changes `next`". */
import { Fragment } from 'react';
import { inLine } from '#content/words/reading.ts';
import type { Narration } from './narration.ts';

export function Outcome({ narration, event }: { narration: Narration; event: number }) {
  const { outcome } = narration.telling.event(event);
  const fields = narration.changes(event);
  if (fields.length === 0) return outcome;
  return (
    <>
      {outcome && `${outcome}; `}changes <FieldNames fields={fields} />
    </>
  );
}

/** The most names in a sentence. */
const namedMost = 3;

/** "`next`, `match` and 2 more". */
function FieldNames({ fields }: { fields: readonly string[] }) {
  const named = fields.slice(0, fields.length > namedMost ? namedMost - 1 : namedMost);
  const more = fields.length - named.length;
  return (
    <>
      {named.map((field, place) => (
        <Fragment key={field}>
          {place > 0 && (place < fields.length - 1 ? ', ' : ' and ')}
          <code translate="no">{inLine(field, 24)}</code>
        </Fragment>
      ))}
      {more > 0 && ` and ${more} more`}
    </>
  );
}
