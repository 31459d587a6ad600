/** When a cohort works on each kata, in its own time zone. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { visibleText } from '../../../../../content/words/visible-text.ts';
import { plannedKatas } from '../../../../_server/assignment/plan-form.ts';
import { clockOf, selectOptionalPlan } from '../../../../_server/assignment/select-plan.ts';
import { findZone } from '../../../../_server/assignment/zones.ts';
import { requireTeacher } from '../../../../_server/review/teaching.ts';
import { Link } from '../../../../_ui/link.tsx';
import { TopBar } from '../../../../_ui/shell/top-bar.tsx';
import { cohortTitle } from '../../_cohort/cohort-title.ts';
import { DatesForm } from './_dates/dates-form.tsx';

interface DatesPageProps {
  params: Promise<{ id: string }>;
  /** `zone`: a chosen but unsaved zone, whose clock changes the page describes. */
  searchParams: Promise<{ zone?: string | string[] }>;
}

export async function generateMetadata({ params }: DatesPageProps): Promise<Metadata> {
  return cohortTitle((await params).id, 'Dates');
}

export default async function DatesPage({ params, searchParams }: DatesPageProps) {
  const actor = await requireTeacher();
  const planned = await selectOptionalPlan(actor, (await params).id);
  if (planned === null) notFound();
  const { cohort, plan, odd } = planned;
  const chosen = findZone(String((await searchParams).zone ?? ''));
  const zones = new Set([plan.zone, ...(chosen === null ? [] : [chosen])]);
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <p className="text-13 wrap-anywhere">
          <Link href={`/cohorts/${cohort.id}`}>
            <bdi>{visibleText(cohort.name)}</bdi>
          </Link>
        </p>
        <h1 className="mt-1">Dates</h1>
        <p className="mt-1 max-w-[68ch] text-ink-2">
          {cohort.archived
            ? 'This cohort is archived. Learners won’t see these dates until you restore it.'
            : 'Learners see these dates next to each kata. Dates aren’t enforced: learners can start early and submit late.'}
        </p>
        <DatesForm
          cohort={cohort.id}
          katas={plannedKatas.map(({ slug, title }) => ({ slug, title }))}
          saved={plan}
          odd={odd}
          clocks={[...zones].map(clockOf)}
        />
      </main>
    </>
  );
}
