/** The bar for accepting one's own analysis, against every possible set of claims. */
import { expect, test } from 'vitest';
import { analysisRubric } from './analysis-key.ts';
import { choices } from './choices.ts';
import { countClaims, judgeClaim, meetsBar } from './claims.ts';
import { incidents } from './incidents/incidents.ts';
import { questions } from './questions.ts';
import { goodResolverAnalysis } from './samples/good-cloudflare-1111-2023-10-04.ts';
import { goodGithubAnalysis } from './samples/good-github-2018-10-21.ts';
import { wrongClaims } from './testing/some-analysis.ts';

const keysOf = (incident: string) => analysisRubric(incident)!.keys!;
const github = keysOf(goodGithubAnalysis.incident);

test.each([
  [0, 6, 0, true],
  [4, 1, 1, true],
  [3, 2, 1, false],
  [4, 0, 2, false],
])('%i right, %i defensible and %i wrong claims meet the bar: %s', (right, defensible, wrong, meets) => {
  expect(meetsBar({ right, defensible, wrong })).toBe(meets);
});

test.each([goodGithubAnalysis, goodResolverAnalysis])('the sample on $incident is right', ({ incident, claims }) => {
  expect(countClaims(claims, keysOf(incident))).toEqual({ right: 6, defensible: 0, wrong: 0 });
});

test('the key says why, on each question, to an analysis that is wrong on all six', () => {
  for (const [index, question] of questions.entries()) {
    const { verdict, chosen } = judgeClaim(question, wrongClaims, github[index]!)!;
    expect(verdict).toBe('wrong');
    for (const { why } of chosen) expect(why).not.toBe('');
  }
});

test('two concepts are as good as the worse, and one alone is no claim', () => {
  const verdictOf = (...more: string[]) => judgeClaim(questions[5], ['partitions', ...more], github[5]!)!.verdict;
  expect(['replication', 'quorums', 'idempotency'].map((one) => verdictOf(one))).toEqual([
    'right',
    'defensible',
    'wrong',
  ]);
  expect(verdictOf()).toBe('missing');
  expect(countClaims([], github).wrong).toBe(6);
});

test('a random set of claims passes under 5 % of tries, and no set passes for over a quarter of the incidents', () => {
  const keys = incidents.map(({ slug }) => keysOf(slug));
  /** By question, possible claim and incident. */
  const verdicts = questions.map((question, index) => {
    const ids = choices[question.id].map(({ id }) => id);
    const claims = ids.flatMap((id, at) =>
      question.picks === 1 ? [[id]] : ids.slice(at + 1).map((other) => [id, other]),
    );
    return claims.map((claim) => keys.map((key) => judgeClaim(question, claim, key[index]!)!.verdict));
  });
  const passes = incidents.map(() => 0);
  let best = 0;

  /** `open` has the incidents that would still pass if all further claims were right. */
  function choose(index: number, open: { incident: number; right: number; defensible: number; wrong: number }[]): void {
    if (index === questions.length || open.length === 0) {
      best = Math.max(best, open.length);
      for (const { incident } of open) passes[incident]! += 1;
      return;
    }
    for (const byIncident of verdicts[index]!) {
      const counts = open.map(({ incident, right, defensible, wrong }) => ({
        incident,
        right: right - Number(byIncident[incident] !== 'right'),
        defensible: defensible + Number(byIncident[incident] === 'defensible'),
        wrong: wrong + Number(byIncident[incident] === 'wrong'),
      }));
      choose(index + 1, counts.filter(meetsBar));
    }
  }
  choose(
    0,
    incidents.map((_, incident) => ({ incident, right: 6, defensible: 0, wrong: 0 })),
  );

  const sets = verdicts.reduce((product, { length }) => product * length, 1);
  expect(Math.min(...passes)).toBeGreaterThan(0);
  expect(Math.max(...passes) / sets).toBeLessThan(0.05);
  expect(best).toBeLessThanOrEqual(incidents.length / 4);
});
