/**
 * The checks that the page runs on an analysis. It checks the form itself, and the server checks the quotation's
 * wording. Pure.
 */
import { verbatimFinding, type Finding } from '#content/katas/outage-postmortem/findings.ts';
import { checkAnalysis, type Analysis } from '#content/katas/outage-postmortem/structure.ts';
import type { QuotationKnown } from './use-quotation-check.ts';

/** Omits the incident check, because the page sets the incident. The quotation's status never blocks submitting. */
export function liveFindings(analysis: Analysis, quotation: QuotationKnown, inPractice = false): Finding[] {
  return checkAnalysis(analysis, { inPractice })
    .filter(({ check }) => check !== 'incident')
    .map((finding) => (finding.check === 'verbatim' ? verbatim(quotation) : finding));
}

function verbatim(known: QuotationKnown): Finding {
  const later = { check: 'verbatim', state: 'not-checked', blocks: false } as const;
  switch (known) {
    case 'asking':
      return { ...later, message: 'Checking the quotation.' };
    case 'later':
      return { ...later, message: 'The quotation will be checked when you submit.' };
    case 'held':
    case 'not-found':
    case 'not-checked':
      return verbatimFinding(known);
  }
}

export const holds = (findings: readonly Finding[]): boolean => findings.every(({ blocks }) => !blocks);

/** "3 of 4". A quotation that nobody checked has neither passed nor failed, so it is left out. */
export function passedChecks(findings: readonly Finding[]): string {
  const checked = findings.filter(({ state }) => state !== 'not-checked');
  return `${checked.filter(({ state }) => state === 'held').length} of ${checked.length}`;
}

/** Findings that block nothing but are shown to the reviewer. */
export const flagged = (findings: readonly Finding[]): Finding[] =>
  findings.filter(({ state }) => state === 'not-found');
