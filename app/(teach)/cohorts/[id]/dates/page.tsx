/** A cohort's course: its katas with their points and dates, and its languages. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { findZone } from '#contract/teaching/zones.ts';
import { plannedKatas } from '#server/cohorts/assignment/plan-form.ts';
import { clockOf, selectOptionalPlan } from '#server/cohorts/assignment/select-plan.ts';
import { isOffered } from '#server/people/account/offered-languages.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { cohortTitle } from '../../_cohort/cohort-title.ts';
import { SubpageHead } from '../../_cohort/subpage-head.tsx';
import { CourseForm } from './_dates/course-form.tsx';
import { listedKata } from './_dates/listed-kata.ts';
import { partialCreditOf } from './_dates/partial-notes.ts';

interface CoursePageProps {
  params: Promise<{ id: string }>;
  /** `zone`: a chosen but unsaved zone, whose clock changes the page describes. */
  searchParams: Promise<{ zone?: string | string[] }>;
}

export async function generateMetadata({ params }: CoursePageProps): Promise<Metadata> {
  return cohortTitle((await params).id, 'Course');
}

export default async function CoursePage({ params, searchParams }: CoursePageProps) {
  const actor = await requireTeacher();
  const planned = await selectOptionalPlan(actor, (await params).id);
  if (planned === null) notFound();
  const { cohort, plan, listed, incidents, odd, unstaged, uses } = planned;
  const katas = plannedKatas.map((kata) =>
    listedKata(kata, partialCreditOf(kata, unstaged.get(kata.slug)), uses.get(kata.slug)),
  );
  const chosen = findZone(String((await searchParams).zone ?? ''));
  const zones = new Set([plan.zone, ...(chosen === null ? [] : [chosen])]);
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <SubpageHead cohort={cohort} title="Course" />
        <p className="mt-1 max-w-[80ch] text-ink-2">
          {cohort.archived
            ? 'This cohort is archived. Until you restore it, you can’t change this course, learners don’t see it, and it locks nothing.'
            : 'A kata’s points include its one-sentence explanation, if it asks for one, and are all or nothing unless you tick partial credit. Learners can submit late, and start early unless the kata is locked until it opens. An exam is one attempt in one window, and needs no explanation.'}
        </p>
        <CourseForm
          cohort={cohort.id}
          archived={cohort.archived}
          katas={katas}
          saved={plan}
          languages={listed.map((language) => ({ language, offered: isOffered(actor, language) }))}
          incidents={incidents}
          odd={odd}
          clocks={[...zones].map(clockOf)}
        />
      </main>
    </>
  );
}
