import { bareQuotation } from '#content/katas/outage-postmortem/quotation.ts';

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
