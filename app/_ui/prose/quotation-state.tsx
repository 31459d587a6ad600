/** Shows whether a quotation occurs in the publisher's text, with an icon and words. */
import { CircleDashed, ExternalLink, Flag, Quote } from 'lucide-react';
import type { Verbatim } from '../../../content/katas/outage-postmortem/findings.ts';
import { smallIcon } from '../icon.ts';
import { Status } from '../status.tsx';
import { quotationLink } from './quotation-link.ts';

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
          Not checked: the report isn’t stored here
        </Status>
      );
  }
}

/** A submitted quotation's current status, as app/_server/publication returns it. `report` is the report's URL. */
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
          <a href={quotationLink(report, quotation)} target="_blank" rel="noopener noreferrer">
            Search for it on {new URL(report).host.replace(/^www\./, '')}{' '}
            <ExternalLink {...smallIcon} className="inline" />
          </a>
        )}
      </span>
    </p>
  );
}
