import { expect, it } from 'vitest';
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { analysisSchema } from '#content/katas/outage-postmortem/structure.ts';
import { emptyAnalysis } from './analysis-draft.ts';
import { flagged, holds, liveFindings, passedChecks } from './live-findings.ts';
import type { QuotationKnown } from './use-quotation-check.ts';

const analysis = analysisSchema.parse(goodGithubAnalysis);

it('a complete analysis can be submitted regardless of its quotation’s status', () => {
  for (const known of ['held', 'not-found', 'asking', 'later', 'not-checked'] as const)
    expect(holds(liveFindings(analysis, known)), known).toBe(true);
});

it('the checks pass a quotation only once it is found in the report', () => {
  const states = (known: QuotationKnown) =>
    liveFindings(analysis, known).flatMap(({ message, state }) => (/quotation/i.test(message) ? state : []));
  expect(states('held')).toEqual(['held']);
  expect(states('not-found')).toEqual(['not-found']);
  for (const known of ['asking', 'later', 'not-checked'] as const)
    expect(states(known), known).toEqual(['not-checked']);
});

it.each([
  ['held', '4 of 4'],
  ['not-found', '3 of 4'],
  ['not-checked', '3 of 3'],
] as const)('a complete analysis whose quotation is %s passes %s checks', (known, count) => {
  expect(passedChecks(liveFindings(analysis, known))).toBe(count);
});

it('the checks flag a quotation that is not found, and say what helps', () => {
  const [finding, ...others] = flagged(liveFindings(analysis, 'not-found'));
  expect(finding?.message).toMatch(
    /^Quotation not found in the stored report\. .* one unbroken passage\. You can still submit\.$/,
  );
  expect(others).toEqual([]);
  for (const known of ['held', 'asking', 'later', 'not-checked'] as const)
    expect(flagged(liveFindings(analysis, known)), known).toEqual([]);
});

it('an empty analysis lists what it lacks, with no check of the quotation’s wording', () => {
  const findings = liveFindings(emptyAnalysis('github-2018-10-21'), 'not-checked');
  expect(findings.map(({ check }) => check)).toEqual(['claims', 'answers', 'words', 'quotation']);
  expect(holds(findings)).toBe(false);
});
