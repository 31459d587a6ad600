/** A released address. What a class gets wrong about outages is among the results of its assignment. */
import { notFound, redirect } from 'next/navigation';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { resultsAddress } from '#server/summaries/board/results-address.ts';
import { readCohortCourse } from '#server/summaries/board/select-board.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';

export default async function CohortConceptsPage({ params }: { params: Promise<{ id: string }> }) {
  const cohort = await selectManagedCohort(await requireTeacher(), (await params).id);
  if (cohort === null) notFound();
  const { assignments } = await readCohortCourse(cohort.id);
  const written = assignments.find(({ definition }) => definition.prose === 'analysis');
  redirect(written && !cohort.archived ? resultsAddress(cohort.id, written.id) : `/cohorts/${cohort.id}`);
}
