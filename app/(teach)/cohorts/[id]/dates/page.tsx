/** The course's former address. */
import { notFound, redirect } from 'next/navigation';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';

export default async function DatesPage({ params }: { params: Promise<{ id: string }> }) {
  const cohort = await selectManagedCohort(await requireTeacher(), (await params).id);
  if (cohort === null) notFound();
  redirect(`/cohorts/${cohort.id}/course`);
}
