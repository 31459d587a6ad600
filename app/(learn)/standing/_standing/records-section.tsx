/** The record of completion and one for each track: what it still needs, or the controls to create and share it. */
import { Fragment, type ReactNode } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { isSolved } from '#content/standing/family-marks.ts';
import { trackProgress } from '#content/standing/track-progress.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { isOpenToNetwork } from '#server/settings.ts';
import type { OwnRecord } from '#server/summaries/record/records.ts';
import type { Progress } from '#server/work/standing/progress.ts';
import { Link } from '#ui/controls/link.tsx';
import { RecordControls } from './record-controls.tsx';

interface Row {
  /** Null for the record of completion. */
  track: string | null;
  title: string;
  done: number;
  needed: number;
  /** Follows the two numbers. */
  unit: string;
  left?: ReactNode;
}

export function RecordsSection({ progress, records }: { progress: Progress; records: readonly OwnRecord[] }) {
  const rows = listRows(progress);
  const recordIn = (row: Row) => records.find(({ track }) => track === row.track);
  const firstNew = rows.find((row) => row.done === row.needed && !recordIn(row));
  return (
    <section id="records" aria-labelledby="records-title">
      <h2 id="records-title">Records</h2>
      <p className="mt-1 text-13 text-ink-2">
        A record is a page with your name and exactly what you did, to print or share. The completion standard earns
        one. So does each track of katas that you solve, with or without a clock.
      </p>
      {(firstNew || records.length > 0) && (
        <p className="mt-2 text-13 text-ink-2">
          {isOpenToNetwork()
            ? 'Anyone with its link can view a record until you withdraw it.'
            : 'Links work only on this machine. To share a record, print it to a PDF.'}
        </p>
      )}
      <ul className="progress-rows mt-4">
        {rows.map((row) => (
          <RecordRow key={row.track} row={row} record={recordIn(row)} primary={row === firstNew} />
        ))}
      </ul>
    </section>
  );
}

function listRows({ standing: { met, requirements }, read: { work }, katas }: Progress): Row[] {
  return [
    { track: null, title: 'Record of completion', done: met, needed: requirements.length, unit: 'requirements met' },
    ...trackProgress(work, katas).map(({ id, title, katas: all, left }) => ({
      track: id,
      title,
      done: all.length - left.length,
      needed: all.length,
      unit: 'katas solved',
      // The map already lists an untouched track's katas.
      left: left.length > 0 && left.length < all.length && <StillToSolve katas={left} work={work} />,
    })),
  ];
}

function RecordRow({ row, record, primary }: { row: Row; record: OwnRecord | undefined; primary: boolean }) {
  const { track, title, done, needed, unit, left } = row;
  const id = track === null ? 'record' : `record-${track}`;
  return (
    <li>
      <section aria-labelledby={id}>
        <div className="flex flex-wrap items-baseline justify-between gap-x-4">
          <h3 id={id} className="font-medium">
            {title}
          </h3>
          <p className={`text-13 ${done === needed ? 'font-medium text-ai' : 'text-ink-3'}`}>
            {done} of {needed} {unit}
          </p>
        </div>
        {left}
        {/* A record outlives a change to its track, and its owner must still be able to withdraw it. */}
        {(record || done === needed) && (
          <RecordControls
            track={track}
            record={record ? { token: record.token, issuedAtMs: record.issuedAt.getTime() } : null}
            primary={primary}
            describedBy={id}
          />
        )}
      </section>
    </li>
  );
}

const StillToSolve = ({ katas, work }: { katas: readonly Kata[]; work: readonly WorkItem[] }) => (
  <p className="mt-0.5 text-13 leading-6 text-ink-2">
    Still to solve:{' '}
    {katas.map(({ slug, title }, index) => (
      <Fragment key={slug}>
        {index > 0 && ', '}
        <Link href={`/katas/${slug}`}>{title}</Link>
        {isSolved(work, slug) && ' (you have passed only a part)'}
      </Fragment>
    ))}
  </p>
);
