/** The publishers' texts that quotations are checked against: only operators store and read them. */
import type { Metadata } from 'next';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { requireOperator } from '#server/requests/session/session.ts';
import { listPublications } from '#server/work/publication/queries.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { PublicationLine } from './publication-line.tsx';

export const metadata: Metadata = { title: 'Publications' };

export default async function PublicationsPage() {
  const actor = await requireOperator();
  const rows = await listPublications(actor);
  const stored = rows.filter((row) => row.stored !== null).length;
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <h1>Publications</h1>
        <p className="mt-1 max-w-[68ch] text-ink-2">
          {stored} of {incidents.length} reports are stored. Quotations from stored reports are checked word for word;
          all others are marked “not checked”. To add a report, save its page from your browser and upload the file:
          HTML, a single-file page, Markdown or plain text. Only operators can read the stored text.
        </p>
        <table className="ledger incidents mt-5 table-fixed">
          <LedgerHead columns={['Report', ['Stored', 'w-64 max-wide:hidden'], ['File', 'w-96 max-wide:w-40']]} />
          <tbody>
            {incidents.map((incident, index) => (
              <PublicationLine key={incident.slug} incident={incident} row={rows[index]!} />
            ))}
          </tbody>
        </table>
      </main>
    </>
  );
}
