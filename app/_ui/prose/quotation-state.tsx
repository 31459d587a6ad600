/** Shows whether a quotation occurs in the publisher's text, with an icon and words. */
import { CircleDashed, ExternalLink, Flag, Quote } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Verbatim } from '#content/katas/outage-postmortem/findings.ts';
import { bareQuotation } from '#content/katas/outage-postmortem/quotation.ts';
import { smallIcon } from '../signs/icon.ts';
import { Status } from '../signs/status.tsx';

export function QuotationState({ state }: { state: Verbatim }) {
  switch (state) {
    case 'held':
      return (
        <Status tone="held" glyph={Quote} small>
          Found word for word in the report
        </Status>
      );
    case 'not-found':
      return (
        <Status tone="caution" glyph={Flag} small>
          Not found in the stored report
        </Status>
      );
    case 'not-checked':
      return (
        <Status tone="none" glyph={CircleDashed} small>
          Quotation not checked: the report isn’t stored here
        </Status>
      );
  }
}

/** A submitted quotation's current status, as app/_server/work/publication returns it. `report` is the report's URL. */
export type Quoted = { state: Verbatim; report: string | null };

/** Helps a reviewer judge a quotation that wasn't found. */
export function QuotationFlag({ quotation, report }: { quotation: string; report: string | null }) {
  return (
    <p className="note note-ochre mt-3" data-flag="quotation">
      <Flag {...smallIcon} />
      <span>
        <b>Not found in the stored report.</b> The stored text may be missing part of the page, or the quotation may
        omit or change words.{' '}
        {report !== null && (
          <ReportLink quotation={quotation} report={report}>
            Search for it {placeOf(report)}
          </ReportLink>
        )}
      </span>
    </p>
  );
}

/** An incident that an instructor gave as text has an address on this site, without a host. */
const placeOf = (report: string): string =>
  report.startsWith('/') ? 'in the report' : `on ${new URL(report).host.replace(/^www\./, '')}`;

/** Opens the report in another tab, scrolled to the quotation if the browser finds it there. */
export function ReportLink({
  quotation,
  report,
  children,
}: {
  quotation: string;
  report: string;
  children?: ReactNode;
}) {
  return (
    <a href={quotationLink(report, quotation)} target="_blank" rel="noopener noreferrer">
      {children ?? `Read it ${placeOf(report)}`} <ExternalLink {...smallIcon} className="inline" />
    </a>
  );
}

/**
 * Links to a quotation in a report with a text fragment (WICG, Scroll to Text Fragment), so that the browser scrolls to
 * it and highlights it if it is there. Browsers without support open the page at the top.
 */
export function quotationLink(report: string, quotation: string): string {
  const line = bareQuotation(quotation).replaceAll('`', '').replaceAll(/\s+/g, ' ');
  // A hyphen has a meaning in text fragments, and encodeURIComponent leaves it.
  const text = encodeURIComponent(line).replaceAll('-', '%2D');
  return `${report}${report.includes('#') ? '' : '#'}:~:text=${text}`;
}
