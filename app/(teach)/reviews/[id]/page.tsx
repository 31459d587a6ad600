/** A learner's prose, for review. The reviewer's own prose is never found here. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { now } from '../../../../records/clock.ts';
import { quotedIn } from '../../../_server/publication/queries.ts';
import { listEarlierVersions } from '../../../_server/review/earlier.ts';
import { selectUnsentReview } from '../../../_server/review/judgement-page.ts';
import { selectOptionalWriting } from '../../../_server/review/queries.ts';
import { listWaiting } from '../../../_server/review/waiting.ts';
import { requireTeacher } from '../../../_server/review/teaching.ts';
import { proseDraft } from '../../../_ui/draft/prose-language.ts';
import { writingName } from '../../../_ui/prose/writing-names.ts';
import { notFoundTitle, titled } from '../../../_ui/shell/titled.ts';
import { TopBar } from '../../../_ui/shell/top-bar.tsx';
import { ageText } from '../_review/age-text.ts';
import { Changes } from '../_review/changes.tsx';
import { ReviewDesk } from '../_review/review-desk.tsx';

interface ReviewPageProps {
  params: Promise<{ id: string }>;
}

export async function generateMetadata({ params }: ReviewPageProps): Promise<Metadata> {
  const writing = await selectOptionalWriting(await requireTeacher(), (await params).id);
  if (writing === null || writing.own || writing.rubric === null) return notFoundTitle;
  return titled('Review', writing.writer, writingName(writing));
}

export default async function ReviewPage({ params }: ReviewPageProps) {
  const actor = await requireTeacher();
  const writing = await selectOptionalWriting(actor, (await params).id);
  if (writing === null || writing.own || writing.rubric === null) notFound();
  const [waiting, earlier, { text: unsent, draft }, quoted] = await Promise.all([
    listWaiting(actor),
    listEarlierVersions(actor, writing),
    selectUnsentReview(actor, writing.id),
    quotedIn(writing),
  ]);
  const before = earlier[0];
  const time = now().getTime();
  return (
    <div className="app">
      <TopBar person={actor} />
      <ReviewDesk
        key={`${writing.id} ${writing.reviews.length}`}
        account={actor.id}
        unsent={{ text: unsent, draft: proseDraft(draft) }}
        waiting={waiting.map((each) => ({
          id: each.id,
          writer: each.writer,
          name: writingName(each),
          age: ageText(time - each.createdAt.getTime()),
          again: each.again,
          selfAssessed: each.selfAssessed,
        }))}
        writing={writing}
        rubric={writing.rubric}
        name={writingName(writing)}
        quoted={quoted}
        reviews={[
          ...writing.reviews.map((review) => ({ ...review, of: 'this' as const })),
          ...earlier.flatMap(({ reviews }) => reviews.map((review) => ({ ...review, of: 'earlier' as const }))),
        ]}
        changes={before ? <Changes before={before.text} after={writing.text} /> : null}
      />
    </div>
  );
}
