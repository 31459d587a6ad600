/** Every attempt as a line on one scale of minutes, with a mark for each submission. */
import type { CSSProperties } from 'react';
import { isPasted } from '#content/attempt/arrival.ts';
import { minuteMs } from '#contract/time-units.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { Link } from '#ui/controls/link.tsx';
import { PastedSign } from '#ui/history/arrival.tsx';
import { spanText } from '#ui/history/time-words.ts';
import { Moment } from '#ui/time/moment.tsx';
import { layoutLine, type Scale } from './line-layout.ts';
import { MarkKeys } from './mark-keys.tsx';
import { RowOutcome } from './row-outcome.tsx';
import type { AttemptLine } from './sheet-lines.ts';

interface AttemptsTableProps {
  /** Newest first. */
  lines: readonly AttemptLine[];
  scale: Scale;
}

const legend = {
  failed: 'submission failed',
  undecided: 'unfinished or undecided',
  passed: 'passed or accepted',
  limit: 'time limit',
};

export function AttemptsTable({ lines, scale }: AttemptsTableProps) {
  const place = (minutes: number): string => `${((minutes * minuteMs) / scale.endMs) * 100}%`;
  const axis = (
    <>
      <span className="sr-only">Submissions</span>
      <span className="line-axis" aria-hidden="true">
        {scale.ticks.map((minutes) => (
          <i key={minutes} style={{ left: place(minutes) }}>
            {minutes}
            {minutes === scale.ticks.at(-1) && ' min'}
          </i>
        ))}
      </span>
    </>
  );
  return (
    <MarkKeys>
      <table
        className="ledger ledger-dense attempt-rows"
        style={{ '--tick': place(scale.ticks[1] ?? 60) } as CSSProperties}
      >
        <caption className="sr-only">Attempts, newest first, on a shared time scale in minutes</caption>
        <LedgerHead columns={['Started', 'Kata', [axis, 'line-cell'], ['Used', 'num'], ['Outcome', 'num']]} />
        <tbody>
          {lines.map((line) => (
            <Row key={line.id} line={line} scale={scale} />
          ))}
        </tbody>
      </table>
      <p className="mt-2 flex flex-wrap gap-x-4 text-12 text-ink-3">
        {Object.entries(legend).map(([mark, words]) => (
          <span key={mark} className="whitespace-nowrap">
            <span className="line-key" data-mark={mark} aria-hidden="true" /> {words}
          </span>
        ))}
      </p>
    </MarkKeys>
  );
}

function Row({ line, scale }: { line: AttemptLine; scale: Scale }) {
  const { id, title, about, startedMs, usedMs, outcome, open, passedPercent } = line;
  return (
    <tr data-entry={id}>
      <td className="text-ink-3">
        <Moment ms={startedMs} />
      </td>
      <th scope="row">
        <Link href={`/attempts/${id}`} className="wrap-anywhere">
          {title}
        </Link>{' '}
        <span className="wrap-anywhere text-ink-3">{about}</span>
      </th>
      <td className="line-cell">
        <Line line={line} scale={scale} />
      </td>
      <td className="num">{spanText(usedMs)}</td>
      <td className="num">
        <RowOutcome outcome={outcome} open={open} />
        {isPasted(passedPercent) && (
          <span className="ml-1.5">
            <PastedSign />
          </span>
        )}
      </td>
    </tr>
  );
}

/** Tab stops at the first mark. The arrow keys move to the others. */
function Line({ line, scale }: { line: AttemptLine; scale: Scale }) {
  const { length, limit, goesOn, marks } = layoutLine(line, scale);
  return (
    <span className="line" data-open={line.open || undefined} data-goes-on={goesOn || undefined}>
      <i style={{ width: `${length}%` }} />
      {limit !== null && <s style={{ left: `${limit}%` }} />}
      {line.marks.map(({ id, href, kind, name }, index) => (
        <Link
          key={id}
          href={href}
          className="line-mark"
          data-mark={kind}
          data-side={marks[index]!.at > 50 ? 'left' : 'right'}
          style={{ left: `${marks[index]!.at}%` }}
          tabIndex={index === 0 ? 0 : -1}
          aria-label={name}
        >
          <span aria-hidden="true">{name}</span>
        </Link>
      ))}
    </span>
  );
}
