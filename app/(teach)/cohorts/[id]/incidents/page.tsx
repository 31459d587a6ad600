/** Which incidents earn a cohort's points, from the catalogue and of its own. */
import { notFound } from 'next/navigation';
import { selectOptionalCohortIncidents } from '#server/cohorts/incident/choice.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { incidentName, incidentTitle } from '#ui/prose/incident-name.ts';
import { cohortTitle, type CohortPageProps } from '../../_cohort/cohort-title.ts';
import { Subpage } from '../../_cohort/subpage.tsx';
import { ChoiceForm } from './_incidents/choice-form.tsx';

export const generateMetadata = cohortTitle('Incidents');

export default async function IncidentsPage({ params }: CohortPageProps) {
  const actor = await requireTeacher();
  const found = await selectOptionalCohortIncidents(actor, (await params).id);
  if (found === null) notFound();
  const { cohort, choices, personal, analysesFromElsewhere } = found;
  const titles = await selectIncidentTitles(actor);
  const rows = choices.map(({ own, ...choice }) => ({
    ...choice,
    name: incidentName(choice.slug, titles),
    report: own ? null : incidentTitle(choice.slug),
    edit: own && cohort.leads ? `/cohorts/${cohort.id}/incidents/${own.id}` : null,
  }));
  return (
    <Subpage actor={actor} cohort={cohort} title="Incidents">
      <p className="mt-1 max-w-[68ch] text-ink-2">
        {cohort.archived
          ? 'This cohort is archived. Until you restore it, you can’t change its incidents, and learners don’t see them.'
          : 'Learners earn the postmortem’s points by analysing two of the ticked incidents. The others count only towards the completion standard.'}
      </p>
      <ChoiceForm
        cohort={cohort.id}
        rows={rows}
        personal={personal}
        analysesFromElsewhere={analysesFromElsewhere}
        readOnly={cohort.archived || !cohort.leads}
      />
    </Subpage>
  );
}
