/** A learner, as their instructors see them. */
import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { Pager } from '#app/(teach)/cohorts/_cohort/pager.tsx';
import { selectLastExam } from '#domain/work/standing/learner-work.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { asViewer } from '#server/readers.ts';
import { selectLearnerSheet } from '#server/summaries/learner/sheet.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { neighboursIn } from '../neighbours.ts';
import { hrefIn, readQuery } from './_learner/attempts/sheet-address.ts';
import { LearnerView } from './_learner/learner-view.tsx';
import { listShown } from './_learner/list-shown.ts';

interface LearnerPageProps {
  params: Promise<{ id: string; account: string }>;
  searchParams: Promise<Record<string, string | string[] | undefined>>;
}

export async function generateMetadata({ params }: LearnerPageProps): Promise<Metadata> {
  const { id, account } = await params;
  const place = await selectOptionalPlace(await requireTeacher(), id, account);
  return place ? titled(place.name, place.cohort.name) : notFoundTitle;
}

export default async function LearnerPage({ params, searchParams }: LearnerPageProps) {
  const [{ id: cohort, account }, given, actor] = await Promise.all([params, searchParams, requireTeacher()]);
  const place = await selectOptionalPlace(actor, cohort, account);
  if (place === null) {
    const exam = await selectLastExam(asViewer(actor), cohort, account);
    return exam === null ? notFound() : redirect(`${roomAddress(cohort, exam)}/${account}`);
  }
  const query = readQuery(given);
  const [sheet, shown] = await Promise.all([selectLearnerSheet(actor, place), listShown(actor, cohort, query)]);
  const pathOf = (learner: string): string => `/cohorts/${cohort}/learners/${learner}`;
  return (
    <>
      <TopBar person={actor} />
      <LearnerView
        place={place}
        sheet={sheet}
        query={query}
        base={pathOf(account)}
        cohortHref={hrefIn(`/cohorts/${cohort}`, query)}
        pager={<Pager {...neighboursIn(shown, account, (other) => hrefIn(pathOf(other), query))} />}
      />
    </>
  );
}
