/** The cohorts that the user instructs. An operator sees them all. */
import type { Metadata } from 'next';
import { visibleText } from '#content/words/visible-text.ts';
import { showJoinCode } from '#domain/cohort/join-code.ts';
import { makeCohortByForm } from '#server/cohorts/new-cohort/actions.ts';
import { listCopySources } from '#server/cohorts/cohort/copy-course.ts';
import { mayLeadCohort, mayMakeCohort } from '#server/cohorts/cohort/policy.ts';
import { listCohorts } from '#server/cohorts/cohort/queries.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { Link } from '#ui/controls/link.tsx';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';
import { MakeCohort } from './_cohort/make-cohort.tsx';
import { Page } from './_cohort/subpage.tsx';

export const metadata: Metadata = { title: 'Cohorts' };

export default async function CohortsPage({ searchParams }: { searchParams: Promise<{ copy?: string }> }) {
  const actor = await requireTeacher();
  const cohorts = (await listCohorts(actor)).filter(({ joinCode }) => joinCode !== null);
  const led = cohorts.filter((place) => mayLeadCohort(actor, place).kind === 'allowed');
  const [sources, { copy }] = await Promise.all([listCopySources(led.map(({ id }) => id)), searchParams]);
  return (
    <Page actor={actor}>
      <h1>Cohorts</h1>
      <p className="mt-1 max-w-[68ch] text-ink-2">
        Instructors review the work of everyone in the cohort, and can see what each learner submits and when.
      </p>
      {cohorts.length === 0 ? (
        <p className="mt-8 flex items-center gap-4 text-ink-2">
          <EmptyRing size={48} /> No cohorts yet. Create one below, then share its join code with your learners.
        </p>
      ) : (
        <table className="ledger mt-5">
          <LedgerHead columns={['Cohort', ['Your role', 'max-wide:hidden'], 'Join code', ['Learners', 'num']]} />
          <tbody>
            {cohorts.map(({ id, name, role, assistant, learners, archived, joinCode, platform }) => (
              <tr key={id} className={archived ? 'text-ink-3' : undefined}>
                <th scope="row" className="wrap-anywhere">
                  <Link href={`/cohorts/${id}`}>
                    <bdi>{visibleText(name)}</bdi>
                  </Link>
                </th>
                <td className="max-wide:hidden">
                  {role !== 'instructor' ? 'Operator' : assistant ? 'Assistant' : 'Instructor'}
                </td>
                <td className="whitespace-nowrap">
                  {archived ? (
                    'Archived'
                  ) : platform?.isOnlyWayIn ? (
                    <span className="whitespace-normal wrap-anywhere">From {platform.name}</span>
                  ) : (
                    joinCode && (
                      <span className="font-mono" translate="no">
                        {showJoinCode(joinCode)}
                      </span>
                    )
                  )}
                </td>
                <td className="num">{learners.toLocaleString('en-GB')}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {mayMakeCohort(actor, led.length > 0).kind === 'allowed' && (
        <div className="mt-8">
          <MakeCohort key={copy} action={makeCohortByForm} sources={sources} copy={copy} />
        </div>
      )}
    </Page>
  );
}
