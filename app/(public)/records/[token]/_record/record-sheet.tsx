/** A record as a document: a page of paper, black on white when printed. */
import { CircleCheck, Info } from 'lucide-react';
import { visibleText } from '#content/words/visible-text.ts';
import type { CheckedEntry, CheckedRecord } from '#server/summaries/record/records.ts';
import type { RecordEntry } from '#server/summaries/record/snapshot.ts';
import { Fold } from '#ui/controls/fold.tsx';
import { PrintButton } from '#ui/controls/print-button.tsx';
import { Brand } from '#ui/shell/brand.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { Seal } from '#ui/standing/ring.tsx';
import { entryHashes, entryName } from './entry-words.ts';
import { isUnchecked, whoIssued } from './plain-words.ts';
import { sheetWords } from './sheet-words.ts';
import './record-sheet.css';

const day = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' });
const minute = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeStyle: 'short', timeZone: 'UTC' });

const keyOf = (entry: RecordEntry): string => (entry.kind === 'attempt' ? entry.submission : entry.writing.id);

/** `site` is the installation's public URL. */
export function RecordSheet({ record, site }: { record: CheckedRecord; site: string }) {
  const { name, issuedAt, checkedAt, holds } = record;
  const { label, summary, notes, sections } = sheetWords(record);
  const entries = sections.flatMap(({ lines }) => lines.map(({ entry }) => entry));
  const Glyph = holds ? CircleCheck : Info;
  return (
    <>
      <header className="topbar print:hidden">
        <Brand />
        <span className="flex-1" />
        <PrintButton />
      </header>
      <main id="main" className="page record">
        <div className="record-head">
          <div className="min-w-0">
            <p className="text-13 text-ink-2">Quorum Dojo, {label}</p>
            <h1 className="mt-1 font-serif text-36 break-words max-wide:text-26">
              <bdi>{visibleText(name)}</bdi>
            </h1>
          </div>
          {record.kind === 'completion' && <Seal requirements={record.requirements} />}
        </div>
        <p className="record-summary">{summary}</p>
        <p className="mt-2 font-medium wrap-anywhere">
          Issued on {day.format(issuedAt)} by {whoIssued(site)}.
        </p>
        {notes.map((note) => (
          <p key={note} className="mt-2 text-ink-2">
            {note}
          </p>
        ))}
        <p className={`record-check ${holds ? 'text-held' : 'text-ochre'}`}>
          <Glyph {...smallIcon} />
          <span>
            {holds
              ? `These entries match this site’s records as of ${minute.format(checkedAt)} UTC.`
              : `Some entries don’t match this site’s records as of ${minute.format(checkedAt)} UTC. They are marked below.`}
          </span>
        </p>
        <ol className="record-requirements">
          {sections.map(({ number, title, task, lines }) => (
            <li key={number}>
              <h2>
                <span className="number" aria-hidden="true">
                  {number}
                </span>
                {title}
              </h2>
              <p className="task">{task}</p>
              <ul>
                {lines.map((line) => (
                  <EntryLine key={keyOf(line.entry)} {...line} />
                ))}
              </ul>
            </li>
          ))}
        </ol>
        <div className="fingerprints">
          <Fold title="How this record is checked">
            <p>
              This page checks the record again each time it is opened. The codes are fingerprints of the tests (suite),
              of the simulated runs (trace) and of the written work (text). Dates are UTC.
            </p>
            <dl>
              {entries.map((entry) => (
                <div key={keyOf(entry)}>
                  <dt>{entryName(entry)}</dt>
                  <dd className="font-mono" translate="no">
                    {entryHashes(entry)}
                  </dd>
                </div>
              ))}
            </dl>
          </Fold>
        </div>
      </main>
    </>
  );
}

function EntryLine({ entry, check, facts }: CheckedEntry & { facts: string }) {
  return (
    <li data-check={check}>
      <p>
        {facts}
        {isUnchecked(entry) && ' without a key: nobody checked it'}
      </p>
      {check !== 'holds' && (
        <p className="text-ochre">
          {check === 'differs'
            ? 'This entry no longer matches this site’s records.'
            : 'This entry isn’t in this site’s records.'}
        </p>
      )}
    </li>
  );
}
