/** The incidents to choose from, with publisher, date and the learner's progress. */
import { Check, Circle, CircleDashed, Eye, Hourglass, RotateCcw } from 'lucide-react';
import { Link } from '#ui/controls/link.tsx';
import { Status } from '#ui/signs/status.tsx';
import type { HowFar } from './how-far.ts';
import { aboutRow, type IncidentRow } from './incident-rows.ts';

export function IncidentList({ rows }: { rows: readonly IncidentRow[] }) {
  return (
    <ul>
      {rows.map((row) => (
        <li key={row.slug} className="flex items-baseline justify-between gap-4 border-t border-line py-2 text-13">
          <span className="min-w-0">
            <Link href={`/katas/outage-postmortem/${row.slug}`} className="font-medium wrap-anywhere">
              <bdi>{row.title}</bdi>
            </Link>
            <span className="block text-12 text-ink-3">{aboutRow(row)}</span>
          </span>
          <span className="flex-none text-right">
            <HowFarStatus far={row.far} />
            {'early' in row.far && <span className="block text-12 text-ink-3">Too early to earn points</span>}
          </span>
        </li>
      ))}
    </ul>
  );
}

const looks = {
  open: { tone: 'caution', glyph: CircleDashed, word: 'In progress' },
  waiting: { tone: 'caution', glyph: Hourglass, word: 'Not checked yet' },
  accepted: { tone: 'held', glyph: Check, word: 'Accepted' },
  returned: { tone: 'caution', glyph: RotateCcw, word: 'Needs another try' },
  missed: { tone: 'none', glyph: Circle, word: 'Not accepted' },
  seen: { tone: 'none', glyph: Eye, word: 'Answers seen' },
  incomplete: { tone: 'none', glyph: Circle, word: 'Not finished' },
} as const;

function HowFarStatus({ far }: { far: HowFar }) {
  if (far.kind === 'none') return null;
  const { tone, glyph, word } = looks[far.kind];
  const status = (
    <Status tone={tone} glyph={glyph} small>
      {word}
    </Status>
  );
  return 'id' in far ? <Link href={`/writings/${far.id}`}>{status}</Link> : status;
}
