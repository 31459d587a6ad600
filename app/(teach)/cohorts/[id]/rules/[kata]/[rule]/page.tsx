/**
 * One rule in one cohort: its text, who breaks it, who fixed it after how many tries, and the clearest execution that
 * breaks it.
 */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { medianOf } from '#content/trouble/broken-rules.ts';
import { counted } from '#contract/text/counted.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { selectOptionalClearest, type CohortRule } from '#server/summaries/board/rule.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { needsNoPass } from '#server/work/solution/policy.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';
import { Breakers } from './_rule/breakers.tsx';
import { ClassLink } from './_rule/class-link.tsx';
import { Example } from './_rule/example.tsx';
import { RuleFigures } from './_rule/rule-figures.tsx';
import { RuleHead } from './_rule/rule-head.tsx';
import { RuleNote } from './_rule/rule-note.tsx';
import { selectOptionalAsked, type RulePageProps } from './_rule/select-asked.ts';
import { TriesChart } from './_rule/tries-chart.tsx';
import './rule.css';

export async function generateMetadata(props: RulePageProps): Promise<Metadata> {
  const asked = await selectOptionalAsked(props);
  return asked ? titled(asked.rule.title.replaceAll('`', ''), asked.cohort.name) : notFoundTitle;
}

export default async function RulePage(props: RulePageProps) {
  const actor = await requireTeacher();
  const asked = await selectOptionalAsked(props);
  if (asked === null) notFound();
  const { cohort, kata, rule } = asked;
  const { breakers, judged, learners } = asked.board;
  const example = await selectOptionalClearest(asked);
  const mended = breakers.filter((one) => one.mended);
  const median = medianOf(mended.map(({ tries }) => tries));
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page rule-page outline-none">
        <RuleHead {...asked} solutions={needsNoPass(await listOwnMemberships(actor.id))}>
          <ClassLink href={`/cohorts/${cohort.id}/rules/${kata.slug}/${rule.id}/class`} />
        </RuleHead>
        {breakers.length === 0 ? (
          <>
            <RuleNote {...asked} />
            <NobodyBrokeIt {...asked} learners={learners} />
          </>
        ) : (
          <>
            <RuleFigures broke={breakers.length} of={learners} mended={mended.length} median={median} />
            <section>
              <div className="side-head">
                <h2>Clearest counterexample</h2>
                <span className="text-13 text-ink-3">out of {counted(judged, 'submission')}</span>
              </div>
              <div className="rule-example">
                {example ? (
                  <Example kata={kata.slug} title={rule.title} violation={example} />
                ) : (
                  <p className="text-ink-2">This rule checks the source code, so there’s no execution to show.</p>
                )}
              </div>
            </section>
            <div className="flex flex-col gap-8">
              <RuleNote {...asked} />
              <section>
                <h2 className="side-head">Still breaking this rule</h2>
                <Breakers breakers={breakers} cohort={cohort.id} />
              </section>
              <section>
                <div className="side-head">
                  <h2>Tries to fix</h2>
                  <span className="text-13 text-ink-3">one dot per learner</span>
                </div>
                <TriesChart learners={breakers} median={median} />
              </section>
            </div>
          </>
        )}
      </main>
    </>
  );
}

/**
 * Replaces the figures when there is nothing to count, and says why. `learners` counts those who have submitted the
 * kata.
 */
const NobodyBrokeIt = (props: CohortRule & { learners: number }) => (
  <p className="rule-nobody">
    <EmptyRing size={48} /> {reasonFor(props)}
  </p>
);

function reasonFor({ cohort, kata, rule, learners }: CohortRule & { learners: number }): string {
  if (cohort.archived) return 'This cohort is archived. Restore it to see learners’ work.';
  if (rule.bonus) return 'This is a bonus rule. Breaking it doesn’t fail a submission, so no one is counted here.';
  if (learners === 0) return `No submissions for ${kata.title} yet from learners who share their work.`;
  return `No one has broken this rule. ${counted(learners, 'learner')} submitted ${kata.title}.`;
}
