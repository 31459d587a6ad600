/** A warning about some learners' grades, with their names. */
import { Fragment, type ReactNode } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { Affected } from '#server/summaries/gradebook/caveats.ts';

/** A whole class may await a review. */
const shownMax = 3;

/** Shows nothing if nobody is affected. */
export function AffectedNote({ people, children }: { people: readonly Affected[]; children: ReactNode }) {
  if (people.length === 0) return null;
  const rest = people.slice(shownMax);
  return (
    <div className="note note-ochre flex-col gap-1! px-2! py-2!">
      <p>{children}</p>
      <Names people={people.slice(0, shownMax)} />
      {rest.length > 0 && (
        <details>
          <summary className="cursor-pointer py-1">{rest.length} more</summary>
          <Names people={rest} />
        </details>
      )}
    </div>
  );
}

function Names({ people }: { people: readonly Affected[] }) {
  return (
    <ul className="list-disc pl-4 wrap-anywhere">
      {people.map(({ name, titles }, index) => (
        <li key={index}>
          <bdi className="font-medium">{visibleText(name)}</bdi>
          {titles.map((title, place) => (
            <Fragment key={title}>
              {place === 0 ? ': ' : ', '}
              <bdi>{visibleText(title)}</bdi>
            </Fragment>
          ))}
        </li>
      ))}
    </ul>
  );
}
