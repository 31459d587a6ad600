/** A cohort's course: its assignments, its own katas and its settings. */
import { notFound } from 'next/navigation';
import { readCourse } from '#domain/course/read-course.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { selectOptionalCourse } from '#server/cohorts/assignment/select-course.ts';
import { takesTwelveWeeks } from '#server/cohorts/assignment/twelve-weeks.ts';
import { listOwnKatas } from '#server/cohorts/kata/select-managed.ts';
import { database } from '#server/database.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { listCopyableKatas } from '#server/work/solution/copyable-katas.ts';
import { cohortTitle, type CohortPageProps } from '../../_cohort/cohort-title.ts';
import { Subpage } from '../../_cohort/subpage.tsx';
import { OwnKatas } from '../../_katas/own-katas.tsx';
import { SuiteWarning } from '../../_katas/suite-warning.tsx';
import { AssignmentLinks } from './_course/assignment-links.tsx';
import { Assignments } from './_course/assignments.tsx';
import { listedKata } from './_course/listed-kata.ts';
import { Settings } from './_course/settings.tsx';

interface CoursePageProps extends CohortPageProps {
  /** `edit`: the assignment whose form opens at once. `set`: the kata for which a new one's does. */
  searchParams: Promise<{ edit?: string | string[]; set?: string | string[] }>;
}

export const generateMetadata = cohortTitle('Course');

export default async function CoursePage({ params, searchParams }: CoursePageProps) {
  const actor = await requireTeacher();
  const course = await selectOptionalCourse(actor, (await params).id);
  if (course === null) notFound();
  const { cohort, entries } = course;
  const { edit = '', set = '' } = await searchParams;
  const own = await listOwnKatas(actor, cohort);
  const katas = [...publicKatas.all, ...own.flatMap(({ definition }) => definition ?? [])];
  const editable = cohort.leads && !cohort.archived;
  const copyable = editable ? await listCopyableKatas(actor) : [];
  const isUntouched = editable && takesTwelveWeeks(await readCourse(database(), cohort.id), entries);
  const links = (cohort.archived ? [] : entries)
    .filter(({ isSet }) => isSet)
    .map((entry) => [entry.id, <AssignmentLinks key={entry.id} cohort={cohort.id} entry={entry} />] as const);
  return (
    <Subpage actor={actor} cohort={cohort} title="Course">
      {!editable && (
        <p className="mt-1 max-w-[80ch] text-ink-2">
          {cohort.archived
            ? 'This cohort is archived. Until it is restored, nobody can change this course, and learners don’t see it.'
            : 'As an assistant, you can read this course but not change it.'}
        </p>
      )}
      <SuiteWarning actor={actor} cohort={cohort.id} />
      <Assignments
        course={course}
        katas={katas.map(listedKata)}
        links={Object.fromEntries(links)}
        editable={editable}
        isUntouched={isUntouched}
        edit={String(edit)}
        toSet={String(set)}
      />
      <OwnKatas cohort={cohort.id} katas={own} copyable={copyable} editable={editable} />
      <Settings course={course} editable={editable} />
    </Subpage>
  );
}
