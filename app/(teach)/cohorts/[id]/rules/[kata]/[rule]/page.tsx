/**
 * One rule in one cohort: its text, who breaks it, who fixed it after how many tries, and the clearest execution that
 * breaks it.
 */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { Page } from '#app/(teach)/cohorts/_cohort/subpage.tsx';
import { Example } from '#app/(teach)/cohorts/_panel/example.tsx';
import { Histogram } from '#app/(teach)/cohorts/_panel/histogram.tsx';
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import { medianOf } from '#content/trouble/broken-rules.ts';
import { withoutTypesetting } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { selectClearestViolation } from '#domain/work/summary/board.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import type { CohortRule } from '#server/summaries/board/broken-rules.ts';
import { histogramBars } from '#server/summaries/results/results.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { needsNoPass } from '#server/work/solution/policy.ts';
import { Fact } from '#ui/history/fact.tsx';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';
import { Breakers } from './_rule/breakers.tsx';
import { RuleHead } from './_rule/rule-head.tsx';
import { RuleNote } from './_rule/rule-note.tsx';
import { selectOptionalAsked, type RulePageProps } from './_rule/select-asked.ts';
import './rule.css';

export async function generateMetadata(props: RulePageProps): Promise<Metadata> {
  const asked = await selectOptionalAsked(props);
  return asked ? titled(withoutTypesetting(asked.rule.title).replaceAll('`', ''), asked.cohort.name) : notFoundTitle;
}

export default async function RulePage(props: RulePageProps) {
  const actor = await requireTeacher();
  const asked = await selectOptionalAsked(props);
  if (asked === null) notFound();
  const { cohort, kata, rule } = asked;
  const { breakers, judged, learners } = asked.board;
  const example = await selectClearestViolation(asViewer(actor), asCohort(cohort.id), asked);
  const mended = breakers.filter((one) => one.mended).map(({ tries }) => tries);
  const median = medianOf(mended);
  return (
    <Page actor={actor} className="panels">
      <RuleHead {...asked} solutions={needsNoPass(await listOwnMemberships(actor.id))} />
      {breakers.length === 0 ? (
        <>
          <RuleNote {...asked} />
          <p className="col-span-full flex items-center gap-4 text-ink-2">
            <EmptyRing size={48} /> {whyNobody(asked)}
          </p>
        </>
      ) : (
        <>
          <dl className="facts figures rule-figures">
            <Fact name="Learners who broke it">
              {breakers.length} <span className="unit">of {learners}</span>
            </Fact>
            <Fact name="Fixed">{mended.length}</Fact>
            <Fact name="Not fixed">{breakers.length - mended.length}</Fact>
            <Fact name="Tries to fix">
              {median ?? '–'} {median !== null && <span className="unit">median</span>}
            </Fact>
          </dl>
          <Panel title="Clearest counterexample" note={`out of ${counted(judged, 'submission')}`}>
            <div className="rule-example">
              {example ? (
                <Example kata={kata.slug} title={rule.title} {...example} />
              ) : (
                <p className="text-ink-2">This rule checks the source code, so there’s no execution to show.</p>
              )}
            </div>
          </Panel>
          <div>
            <RuleNote {...asked} />
            <Panel title="Still breaking this rule">
              <Breakers breakers={breakers} cohort={cohort.id} />
            </Panel>
            {median !== null && (
              <Panel title="Tries to fix" note="learners who fixed it">
                <Histogram label="Learners by tries" bars={histogramBars(mended, tryCounts)} spanOf={triesWords} />
              </Panel>
            )}
          </div>
        </>
      )}
    </Page>
  );
}

const tryCounts = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

const triesWords = (from: number, next?: number): string => counted(from, 'try', 'tries') + (next ? '' : ' or more');

/** Replaces the figures when there is nothing to count. */
function whyNobody({ cohort, kata, rule, board: { learners } }: CohortRule): string {
  if (cohort.archived) return 'This cohort is archived. Restore it to see learners’ work.';
  if (rule.bonus) return 'This is a bonus rule. Breaking it doesn’t fail a submission, so no one is counted here.';
  if (learners === 0) return `No submissions for ${kata.title} yet from learners who share their work.`;
  return `No one has broken this rule. ${counted(learners, 'learner')} submitted ${kata.title}.`;
}
