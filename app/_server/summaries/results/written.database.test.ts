import { expect, it } from 'vitest';
import { someAnalysis } from '#content/katas/outage-postmortem/testing/some-analysis.ts';
import { now } from '#domain/clock.ts';
import { allMet, kata, received, someCohort } from '#server/cohorts/incident/testing/own-incident.ts';
import { database } from '#server/database.ts';
import { saved, started } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { recordReview } from '#server/work/review/record-review.ts';
import { learnerIn } from '#server/work/review/testing/classroom.ts';
import { selectOptionalResults } from './select-results.ts';

withServerDatabase();

it('an assignment’s results count the marks and wrong claims of its timed analyses', async () => {
  const { cohort: cohortId, instructor } = await someCohort();
  const colleague = await someActor();
  await database().membership.create({ data: { cohortId, accountId: colleague.id, role: 'instructor' } });
  await database().assignment.create({ data: { cohortId, kata, title: 'Outages', points: 24, partial: true } });
  const good = someAnalysis('github-2018-10-21');
  for (const [mode, fallacy, q1, reviewer] of [
    ['timed', 'secure', 'missing', instructor],
    ['timed', 'secure', 'partly', instructor],
    ['timed', 'topology', 'met', colleague],
    ['practice', 'bandwidth', 'missing', colleague],
  ] as const) {
    const learner = await learnerIn(cohortId);
    const { id } = await started(learner, mode, now(), { kata, incident: good.incident });
    await saved(learner, id, now(), {
      language: null,
      source: '',
      prose: { ...good, claims: good.claims.with(0, fallacy) },
    });
    const review = { marks: { ...allMet, q1 }, remarks: [], reasons: 'See my marks.', seen: null };
    await recordReview(reviewer, { writing: await received(learner, id), ...review });
  }

  const { written, distribution } = (await selectOptionalResults(instructor, cohortId, kata))!;
  expect(distribution.median).toBe(10.5);
  expect(written!.lines.slice(0, 2)).toMatchObject([{ met: 1, partly: 1, missing: 1 }, { met: 3 }]);
  expect(new Set(written!.reviewers.map(({ mean }) => mean))).toEqual(new Set([5.25, 6]));
  expect(written!.wrongClaims).toMatchObject([{ question: 1, choice: { id: 'secure' }, learners: 2, of: 3 }]);
  expect(written!.wrongClaims![0]!.why).toMatch(/^The best fit is “The network is reliable”.*\. A link failed for 43/);
});
