/** One report: what is stored, and the controls to change it. */
import { Check, Circle } from 'lucide-react';
import type { Incident } from '#content/katas/outage-postmortem/incident.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { inWords } from '#contract/text/saved-report.ts';
import type { PublicationRow } from '#server/work/publication/queries.ts';
import { Link } from '#ui/controls/link.tsx';
import { Status } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { PublicationControls } from './publication-controls.tsx';

export function PublicationLine({ incident, row }: { incident: Incident; row: PublicationRow }) {
  const { slug, title, publisher, url } = incident;
  return (
    <tr data-incident={slug}>
      <th scope="row">
        <a href={url} target="_blank" rel="noopener noreferrer">
          {title}
        </a>
        <span className="hint">{publisher}</span>
        <span className="hint wide:hidden">
          <Stored {...row} />
        </span>
      </th>
      <td className="max-wide:hidden">
        <Stored {...row} />
      </td>
      <td>
        <PublicationControls title={title} row={row} />
      </td>
    </tr>
  );
}

function Stored({ incident, stored }: PublicationRow) {
  if (stored === null)
    return (
      <Status tone="none" glyph={Circle} small>
        Not stored
      </Status>
    );
  const { at, by, title, words } = stored;
  return (
    <>
      <Status tone="held" glyph={Check} small>
        {words === null ? 'Stored' : `Stored, ${inWords(words)}`}
      </Status>
      {title !== null && <bdi className="hint wrap-anywhere">“{title}”</bdi>}
      <span className="hint">
        <Moment ms={at.getTime()} /> {by === null ? 'from the command line' : <bdi>by {visibleText(by)}</bdi>}
      </span>
      <Link href={`/publications/${incident}`} className="text-13 underline">
        View text
      </Link>
    </>
  );
}
