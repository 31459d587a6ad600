import { expect, it } from 'vitest';
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { analysisSchema } from '#content/katas/outage-postmortem/structure.ts';
import { emptyAnalysis } from './analysis-draft.ts';
import { flagged, holds, liveFindings } from './live-findings.ts';

const analysis = analysisSchema.parse(goodGithubAnalysis);

it('a complete analysis can be submitted regardless of its quotation’s status', () => {
  for (const known of ['held', 'not-found', 'asking', 'later', 'not-checked'] as const)
    expect(holds(liveFindings(analysis, known)), known).toBe(true);
});

it('the checks flag a quotation that is not found, and say what helps', () => {
  const [finding, ...others] = flagged(liveFindings(analysis, 'not-found'));
  expect(finding?.message).toMatch(
    /^Not found in the stored report\. .* one unbroken passage\. You can still submit\.$/,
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
