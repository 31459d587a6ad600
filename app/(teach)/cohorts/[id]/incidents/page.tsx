/** Which incidents earn a cohort's points, from the catalogue and of its own. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { visibleText } from '../../../../../content/words/visible-text.ts';
import { selectOptionalCohortIncidents } from '../../../../_server/incident/select-choice.ts';
import { selectIncidentTitles } from '../../../../_server/incident/titles.ts';
import { requireTeacher } from '../../../../_server/review/teaching.ts';
import { Link } from '../../../../_ui/link.tsx';
import { incidentName, incidentTitle } from '../../../../_ui/prose/incident-name.ts';
import { TopBar } from '../../../../_ui/shell/top-bar.tsx';
import { cohortTitle } from '../../_cohort/cohort-title.ts';
import { ChoiceForm } from './_incidents/choice-form.tsx';

interface IncidentsPageProps {
  params: Promise<{ id: string }>;
}

export async function generateMetadata({ params }: IncidentsPageProps): Promise<Metadata> {
  return cohortTitle((await params).id, 'Incidents');
}

export default async function IncidentsPage({ params }: IncidentsPageProps) {
  const actor = await requireTeacher();
  const found = await selectOptionalCohortIncidents(actor, (await params).id);
  if (found === null) notFound();
  const { cohort, choices, analysesFromElsewhere } = found;
  const titles = await selectIncidentTitles(actor);
  const rows = choices.map(({ own, ...choice }) => ({
    ...choice,
    name: incidentName(choice.slug, titles),
    report: own ? null : incidentTitle(choice.slug),
    edit: own && `/cohorts/${cohort.id}/incidents/${own.id}`,
  }));
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <p className="text-13 wrap-anywhere">
          <Link href={`/cohorts/${cohort.id}`}>
            <bdi>{visibleText(cohort.name)}</bdi>
          </Link>
        </p>
        <h1 className="mt-1">Incidents</h1>
        <p className="mt-1 max-w-[68ch] text-ink-2">
          {cohort.archived
            ? 'This cohort is archived. Learners won’t see its incidents until you restore it.'
            : 'Learners earn the postmortem’s points by analysing two of the ticked incidents. The others count only towards the completion standard.'}
        </p>
        <ChoiceForm cohort={cohort.id} rows={rows} analysesFromElsewhere={analysesFromElsewhere} />
      </main>
    </>
  );
}
