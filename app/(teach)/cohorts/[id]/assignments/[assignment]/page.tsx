/** How an assignment went: its points, the mistakes that cost most, and how far and how fast the class got. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { cache } from 'react';
import { BrokenRules } from '#app/(teach)/cohorts/_activity/broken-rules.tsx';
import { Page } from '#app/(teach)/cohorts/_cohort/subpage.tsx';
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { selectOptionalResults } from '#server/summaries/results/select-results.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { leaveForExam } from '#server/work/visibility/leave-for-exam.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { LineMarks } from './_results/line-marks.tsx';
import { Mistakes } from './_results/mistakes.tsx';
import { MixedScoring } from './_results/mixed-scoring.tsx';
import { PassTimes } from './_results/pass-times.tsx';
import { Points } from './_results/points.tsx';
import { Regrade } from './_results/regrade.tsx';
import { ResultsHead } from './_results/results-head.tsx';
import { StageCounts } from './_results/stage-counts.tsx';
import { WrongClaims } from './_results/wrong-claims.tsx';

interface ResultsPageProps {
  params: Promise<{ id: string; assignment: string }>;
}

/** The page and its title share one read, and so one check of access. */
const selectOnce = cache(async (id: string, assignment: string) => {
  const actor = await requireTeacher();
  const results = await selectOptionalResults(actor, id, assignment);
  if (results) await leaveForExam(actor, results.assignment.kata);
  return results;
});

export async function generateMetadata({ params }: ResultsPageProps): Promise<Metadata> {
  const { id, assignment } = await params;
  const results = await selectOnce(id, assignment);
  return results ? titled(results.assignment.title, 'Results', results.cohort.name) : notFoundTitle;
}

export default async function ResultsPage({ params }: ResultsPageProps) {
  const actor = await requireTeacher();
  const { id, assignment } = await params;
  const results = await selectOnce(id, assignment);
  if (results === null) notFound();
  const { tries, times, written } = results;
  return (
    <Page actor={actor}>
      <KeepFresh />
      <ResultsHead {...results} />
      <MixedScoring {...results} />
      <div className="panels mt-6">
        <div>
          <Panel title="Points" note="as they stand now">
            <Points {...results} />
          </Panel>
          <Regrade {...results} />
          {written && (
            <Panel title="Marks" note="texts with each">
              <LineMarks {...written} />
            </Panel>
          )}
          <Panel title="Mistakes that cost most" note="one per learner">
            <Mistakes {...results} />
          </Panel>
        </div>
        <div>
          {written?.wrongClaims && (
            <Panel title="Common wrong claims" note="learners, as first submitted">
              <WrongClaims claims={written.wrongClaims} titles={await selectIncidentTitles(actor)} />
            </Panel>
          )}
          {tries && (
            <>
              <Panel title="Broken rules" note="still break it, tries to fix">
                <BrokenRules cohort={id} kata={results.assignment.kata} rules={tries.rules} />
              </Panel>
              <Panel title="Stages" note="learners at each">
                <StageCounts {...tries} />
              </Panel>
            </>
          )}
          {times && (
            <Panel title="Time to pass" note="learners by minutes">
              <PassTimes {...times} />
            </Panel>
          )}
        </div>
      </div>
    </Page>
  );
}
