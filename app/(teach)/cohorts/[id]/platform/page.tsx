/** Which of a cohort's grades have not reached its platform, and why. */
import { notFound } from 'next/navigation';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { listLeftOut, listSentCourses } from '#server/summaries/sent-grades/queries.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import { cohortTitle, type CohortPageProps } from '../../_cohort/cohort-title.ts';
import { HeldZeros } from '../../_cohort/held-zeros.tsx';
import { Subpage } from '../../_cohort/subpage.tsx';
import { LinkedCourse } from './linked-course.tsx';

const title = 'Grades on the platform';

export const generateMetadata = cohortTitle(title);

export default async function SentGradesPage({ params }: CohortPageProps) {
  const actor = await requireTeacher();
  const cohort = (await selectManagedCohort(actor, (await params).id)) ?? notFound();
  const courses = await listSentCourses(cohort.id);
  const leftOut = courses.length > 0 ? await listLeftOut(cohort.id) : null;
  return (
    <Subpage actor={actor} cohort={cohort} title={title}>
      <KeepFresh />
      <p className="mt-1 max-w-[68ch] text-ink-2">
        {leftOut ? 'Changes go out by themselves, so correct grades here.' : 'No course is linked to this cohort.'}
      </p>
      <div className="not-empty:mt-4">
        <HeldZeros cohort={cohort.id} />
      </div>
      {courses.map((course) => (
        <LinkedCourse key={course.id} course={course} leads={cohort.leads} archived={cohort.archived} />
      ))}
      {leftOut && (
        <div className="mt-8">
          <LeftOut title="Learners who get no grade until they click a link" names={leftOut.absent} />
          <LeftOut title="Assignments without a column" names={leftOut.unlinked} />
        </div>
      )}
    </Subpage>
  );
}

const LeftOut = ({ title, names }: { title: string; names: string[] }) =>
  names.length > 0 && (
    <Fold title={title} aside={names.length}>
      <p className="pb-3 text-13 wrap-anywhere text-ink-2">{listedNames(names)}</p>
    </Fold>
  );
