/** Shows learners the page that their instructors see about them. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { readQuery } from '#app/(teach)/cohorts/[id]/learners/[account]/_learner/attempts/sheet-address.ts';
import { LearnerView } from '#app/(teach)/cohorts/[id]/learners/[account]/_learner/learner-view.tsx';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { selectLearnerSheet } from '#server/summaries/learner/sheet.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';

interface SharedPageProps {
  params: Promise<{ cohort: string }>;
  searchParams: Promise<Record<string, string | string[] | undefined>>;
}

export async function generateMetadata({ params }: SharedPageProps): Promise<Metadata> {
  const actor = await requireActor();
  const place = await selectOptionalPlace(actor, (await params).cohort, actor.id);
  return place ? titled('What your instructors see', place.cohort.name) : notFoundTitle;
}

export default async function SharedPage({ params, searchParams }: SharedPageProps) {
  const [{ cohort }, given, actor] = await Promise.all([params, searchParams, requireActor()]);
  const place = await selectOptionalPlace(actor, cohort, actor.id);
  if (place === null) notFound();
  return (
    <>
      <TopBar person={actor} />
      <LearnerView
        place={place}
        sheet={await selectLearnerSheet(actor, place)}
        query={readQuery(given)}
        base={`/shared/${cohort}`}
        cohortHref={null}
      />
    </>
  );
}
