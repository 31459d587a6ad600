/** Shows an operator the text that quotations are checked against. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { findIncident } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { summaryOf } from '#contract/text/saved-report.ts';
import { requireOperator } from '#server/requests/session/session.ts';
import { selectOptionalPublication } from '#server/work/publication/queries.ts';
import { Link } from '#ui/controls/link.tsx';
import { incidentName } from '#ui/prose/incident-name.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';

export async function generateMetadata({ params }: { params: Promise<{ incident: string }> }): Promise<Metadata> {
  await requireOperator();
  const incident = findIncident((await params).incident);
  return incident ? titled('Stored text', incidentName(incident.slug)) : notFoundTitle;
}

export default async function StoredTextPage({ params }: { params: Promise<{ incident: string }> }) {
  const actor = await requireOperator();
  const incident = findIncident((await params).incident);
  if (incident === undefined) notFound();
  const stored = await selectOptionalPublication(actor, incident.slug);
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page max-w-[52rem] wrap-anywhere outline-none">
        <Link href="/publications" className="text-13">
          All publications
        </Link>
        <h1 className="mt-2">{incident.title}</h1>
        <p className="mt-1 text-ink-2">
          {stored ? `Quotations are checked against ${summaryOf(stored)}.` : 'No report is stored for this incident.'}{' '}
          <a href={incident.url} target="_blank" rel="noopener noreferrer" className="underline">
            Open the original
          </a>
        </p>
        {stored && (
          <article translate="no" className="prose mt-5 max-w-none border-t border-line pt-5 whitespace-pre-wrap">
            {stored.text}
          </article>
        )}
      </main>
    </>
  );
}
