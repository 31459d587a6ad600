/** A learner's prose, for review. The reviewer's own prose is never found here. */
import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { cache } from 'react';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { visibilityOfWriting } from '#domain/work/access/visibility.ts';
import { selectArgumentCode } from '#domain/work/writing/argument-code.ts';
import { takeHold } from '#domain/work/writing/queue.ts';
import { listEarlierVersions } from '#domain/work/writing/versions.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { asViewer } from '#server/readers.ts';
import { quotedIn } from '#server/work/publication/queries.ts';
import { parseQueueFilter, type Query } from '#server/work/review/queue-filter.ts';
import { listReturnCosts } from '#server/work/review/return-costs.ts';
import { listSavedRemarks } from '#server/work/review/saved-remarks.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { isClosedByExam, selectWriting } from '#server/work/writing/queries.ts';
import { selectOptionalStandaloneDraft } from '#server/work/writing/standalone-texts.ts';
import { proseDraft } from '#ui/draft/prose-language.ts';
import { writingName } from '#ui/prose/writing-names.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { selectQueueView } from '../_queue/queue-view.ts';
import { Changes } from '../_review/changes.tsx';
import { CodeLink, TogetherLink } from '../_review/related.tsx';
import { ReviewDesk } from '../_review/review-desk.tsx';

interface ReviewPageProps {
  params: Promise<{ id: string }>;
  searchParams: Promise<Query>;
}

/** The title and the page share one reading. */
const selectReviewed = cache(async (id: string) => {
  const actor = await requireTeacher();
  const visibility = await visibilityOfWriting(asViewer(actor), id);
  if (isClosedByExam(visibility)) redirect(`/writings/${id}`);
  if (visibility.kind !== 'shown' || visibility.relationship === 'writer') return null;
  const { work } = visibility;
  const [writing, titles] = await Promise.all([selectWriting(actor, work), selectIncidentTitles(actor)]);
  return { actor, work, writing, name: writingName(writing, publicKatas, titles) };
});

export async function generateMetadata({ params }: ReviewPageProps): Promise<Metadata> {
  const found = await selectReviewed((await params).id);
  return found === null ? notFoundTitle : titled('Review', found.writing.writer, found.name);
}

export default async function ReviewPage({ params, searchParams }: ReviewPageProps) {
  const { actor, work, writing, name } = (await selectReviewed((await params).id)) ?? notFound();
  const query = await searchParams;
  const [queue, earlier, draft, quoted, code, savedRemarks, returnCosts, isFree] = await Promise.all([
    selectQueueView(actor, writing, parseQueueFilter(query) ?? notFound(), query['page']),
    listEarlierVersions(asViewer(actor), work),
    selectOptionalStandaloneDraft(actor, writing.nextReview),
    quotedIn(actor, writing),
    selectArgumentCode(asViewer(actor), work),
    listSavedRemarks(actor),
    listReturnCosts(writing),
    !writing.may.review || takeHold(asViewer(actor), writing.id),
  ]);
  const before = earlier[0];
  return (
    <div className="app">
      <TopBar person={actor} />
      <ReviewDesk
        key={`${writing.id} ${writing.reviews.length}`}
        account={actor.id}
        unsent={{ text: writing.nextReview, draft: proseDraft(draft) }}
        queue={queue}
        writing={writing}
        rubric={writing.rubric!}
        name={name}
        quoted={quoted}
        savedRemarks={savedRemarks}
        returnCosts={returnCosts}
        heldElsewhere={!isFree}
        related={code ? <CodeLink code={code} /> : queue.together && <TogetherLink href={queue.together} />}
        reviews={[
          ...writing.reviews.map((review) => ({ ...review, of: 'this' as const })),
          ...earlier.flatMap(({ reviews }) => reviews.map((review) => ({ ...review, of: 'earlier' as const }))),
        ]}
        changes={before ? <Changes before={before.text} after={writing.text} /> : null}
      />
    </div>
  );
}
