/** A record of completion as a document: a page of paper, black on white when printed. */
import { CircleCheck, Info } from 'lucide-react';
import { countInWords } from '#content/standing/count-in-words.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { CheckedRecord } from '#server/summaries/record/records.ts';
import type { RecordEntry } from '#server/summaries/record/snapshot.ts';
import { Fold } from '#ui/controls/fold.tsx';
import { PrintButton } from '#ui/controls/print-button.tsx';
import { Brand } from '#ui/shell/brand.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { Seal } from '#ui/standing/ring.tsx';
import { EntryHashes, EntryLine } from './entry-line.tsx';
import { whatWasAsked, whoAssessed, whoIssued } from './plain-words.ts';
import './record-sheet.css';

const day = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' });
const minute = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeStyle: 'short', timeZone: 'UTC' });

const keyOf = (entry: RecordEntry): string => (entry.kind === 'attempt' ? entry.submission : entry.writing.id);

/** `site` is the installation's public URL. */
export function RecordSheet({ record, site }: { record: CheckedRecord; site: string }) {
  const { name, issuedAt, checkedAt, holds, requirements } = record;
  const entries = requirements.flatMap((one) => one.entries.map(({ entry }) => entry));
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
            <p className="text-13 text-ink-2">Quorum Dojo, record of completion</p>
            <h1 className="mt-1 font-serif text-36 break-words max-wide:text-26">
              <bdi>{visibleText(name)}</bdi>
            </h1>
          </div>
          <Seal requirements={requirements} />
        </div>
        <p className="record-summary">
          has completed {countInWords(requirements)} exercises in distributed systems: software that must stay correct
          when computers and networks fail.
        </p>
        <p className="mt-2 font-medium wrap-anywhere">
          Issued on {day.format(issuedAt)} by {whoIssued(site)}.
        </p>
        <p className="mt-2 text-ink-2">
          Each piece of code passed an automatic test of hundreds of simulated runs. {whoAssessed(entries)} The site
          does not check identity or supervise attempts.
        </p>
        <p className={`record-check ${holds ? 'text-held' : 'text-ochre'}`}>
          <Glyph {...smallIcon} />
          <span>
            {holds
              ? `These entries match this site’s records as of ${minute.format(checkedAt)} UTC.`
              : `Some entries don’t match this site’s records as of ${minute.format(checkedAt)} UTC. They are marked below.`}
          </span>
        </p>
        <ol className="record-requirements">
          {requirements.map(({ number, sentence, entries: evidence }) => (
            <li key={number}>
              <h2>
                <span className="number" aria-hidden="true">
                  {number}
                </span>
                {whatWasAsked(number)?.title ?? sentence}
              </h2>
              <p className="task">{whatWasAsked(number)?.task}</p>
              <ul>
                {evidence.map(({ entry, check }) => (
                  <EntryLine key={keyOf(entry)} entry={entry} check={check} />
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
                <EntryHashes key={keyOf(entry)} entry={entry} />
              ))}
            </dl>
          </Fold>
        </div>
      </main>
    </>
  );
}
