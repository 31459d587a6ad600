/** The incidents to choose from, with publisher, date, duration and the learner's progress. */
import { Check, Circle, CircleDashed, Hourglass, RotateCcw } from 'lucide-react';
import { useId } from 'react';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Status } from '#ui/signs/status.tsx';
import type { HowFar } from './how-far.ts';
import type { IncidentGroup } from './incident-groups.ts';
import type { IncidentRow } from './incident-rows.ts';

export function IncidentTable({ title, note, rows }: IncidentGroup) {
  const id = useId();
  return (
    <section aria-labelledby={id} className="mt-6">
      <h2 id={id} className="mb-1 wrap-anywhere">
        {title}
      </h2>
      {note && <p className="mb-2 max-w-[68ch] text-13 text-ink-2">{note}</p>}
      <table className="ledger incidents table-fixed">
        <LedgerHead columns={['Report', ['Length of outage', 'w-48 max-wide:hidden'], ['Status', 'w-28']]} />
        <tbody>
          {rows.map((row) => (
            <Row key={row.slug} {...row} />
          ))}
        </tbody>
      </table>
    </section>
  );
}

function Row({ slug, title, source, duration, readingMinutes, far }: IncidentRow) {
  return (
    <tr data-far={far.kind}>
      <th scope="row">
        <Link href={`/katas/outage-postmortem/${slug}`} className="font-medium wrap-anywhere">
          <bdi>{title}</bdi>
        </Link>
        <span className="block text-12 text-ink-3">
          {source}
          {readingMinutes !== null && `. About ${readingMinutes} min to read`}
        </span>
      </th>
      <td className="max-wide:hidden">{duration}</td>
      <td>
        <HowFarStatus far={far} />
      </td>
    </tr>
  );
}

const looks = {
  none: { tone: 'none', glyph: Circle, word: 'Not written' },
  open: { tone: 'caution', glyph: CircleDashed, word: 'Open' },
  waiting: { tone: 'caution', glyph: Hourglass, word: 'Waiting' },
  accepted: { tone: 'held', glyph: Check, word: 'Accepted' },
  returned: { tone: 'caution', glyph: RotateCcw, word: 'Returned' },
  incomplete: { tone: 'none', glyph: Circle, word: 'Not finished' },
} as const;

function HowFarStatus({ far }: { far: HowFar }) {
  const { tone, glyph, word } = looks[far.kind];
  const status = (
    <Status tone={tone} glyph={glyph} small>
      {word}
    </Status>
  );
  return 'id' in far ? <Link href={`/writings/${far.id}`}>{status}</Link> : status;
}
