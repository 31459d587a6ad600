/** A learner's prose, for review. The reviewer's own prose is never found here. */
import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { cache } from 'react';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { quotedIn } from '#server/work/publication/queries.ts';
import { selectArgumentCode } from '#server/work/review/argument-code.ts';
import { takeHold } from '#server/work/review/holds.ts';
import { filterOf, type Query } from '#server/work/review/queue-filter.ts';
import { listReturnCosts } from '#server/work/review/return-costs.ts';
import { listSavedRemarks } from '#server/work/review/saved-remarks.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { listEarlierVersions } from '#server/work/writing/earlier.ts';
import { selectExamHiding } from '#server/work/writing/hidden.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';
import { selectUnsentReview } from '#server/work/writing/standalone-drafts.ts';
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
  const [writing, titles] = await Promise.all([selectOptionalWriting(actor, id), selectIncidentTitles(actor)]);
  if (writing === null && (await selectExamHiding(actor, id))) redirect(`/writings/${id}`);
  if (writing === null || writing.own || writing.rubric === null) return null;
  return { actor, writing, rubric: writing.rubric, name: writingName(writing, publicKatas, titles) };
});

export async function generateMetadata({ params }: ReviewPageProps): Promise<Metadata> {
  const found = await selectReviewed((await params).id);
  return found === null ? notFoundTitle : titled('Review', found.writing.writer, found.name);
}

export default async function ReviewPage({ params, searchParams }: ReviewPageProps) {
  const { actor, writing, rubric, name } = (await selectReviewed((await params).id)) ?? notFound();
  const query = await searchParams;
  const [queue, earlier, { text: unsent, draft }, quoted, code, savedRemarks, returnCosts, isFree] = await Promise.all([
    selectQueueView(actor, writing, filterOf(query) ?? notFound(), query['page']),
    listEarlierVersions(actor, writing),
    selectUnsentReview(actor, writing.id),
    quotedIn(actor, writing),
    selectArgumentCode(actor, writing),
    listSavedRemarks(actor),
    listReturnCosts(writing),
    !writing.may.review || takeHold(actor, writing.id),
  ]);
  const before = earlier[0];
  return (
    <div className="app">
      <TopBar person={actor} />
      <ReviewDesk
        key={`${writing.id} ${writing.reviews.length}`}
        account={actor.id}
        unsent={{ text: unsent, draft: proseDraft(draft) }}
        queue={queue}
        writing={writing}
        rubric={rubric}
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
