import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { comparedSide } from '#app/(learn)/attempts/_history/compared-side.tsx';
import { HiddenPage } from '#app/(learn)/attempts/_history/hidden-page.tsx';
import { Crumbs, learnerHref } from '#app/(learn)/attempts/_history/page-frame.tsx';
import { comparisonTitle, selectTitledName } from '#app/(learn)/submissions/titles.ts';
import { visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { readSubmission, type SubmissionDetail } from '#domain/work/submission/submission.ts';
import { selectKataTitle } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { CompareView } from '#ui/history/compare-view.tsx';
import { compareLines } from '#ui/text/line-difference.ts';

type Params = Promise<{ id: string; other: string }>;

export async function generateMetadata({ params }: { params: Params }): Promise<Metadata> {
  const [{ id, other }, actor] = await Promise.all([params, requireActor()]);
  const [left, right] = await Promise.all([selectTitledName(actor, id), selectTitledName(actor, other)]);
  return { title: comparisonTitle(left, right) };
}

export default async function ComparePage({ params }: { params: Params }) {
  const [{ id, other }, actor] = await Promise.all([params, requireActor()]);
  const viewer = asViewer(actor);
  const [one, two] = await Promise.all([visibilityOfSubmission(viewer, id), visibilityOfSubmission(viewer, other)]);
  if (one.kind === 'unknown' || two.kind === 'unknown') notFound();
  const hidden = [one, two].find((visibility) => visibility.kind === 'hidden');
  if (hidden) return <HiddenPage by={hidden.by} />;
  if (one.kind !== 'shown' || two.kind !== 'shown') notFound();
  const [left, right] = await Promise.all([readSubmission(viewer, one), readSubmission(viewer, two)]);
  if (left.kata !== right.kata || left.owner !== right.owner) notFound();
  const { learner } = right;
  const before = sideOf(left);
  const after = sideOf(right);
  const { added, removed } = compareLines(before.text, after.text);
  return (
    <main id="main" tabIndex={-1} className="compare">
      <h1 className="sr-only">Compare submissions</h1>
      <div className="compare-top">
        <Crumbs
          crumbs={[
            {
              title: await selectKataTitle(actor, right.kata),
              href: `${learner ? learnerHref(learner) : '/attempts'}?kata=${right.kata}`,
            },
            { title: 'Submission', href: `/submissions/${right.id}` },
            { title: 'Compare' },
          ]}
          learner={learner}
        />
      </div>
      <CompareView key={`${id} ${other}`} left={before} right={after} lines={{ added, removed }} />
    </main>
  );
}

function sideOf({ id, language, createdAt, source, state, attempt }: SubmissionDetail) {
  const verdict = state.kind === 'done' ? state.verdict : null;
  const name = `Submission from attempt ${attempt.number}`;
  return comparedSide({ name, href: `/submissions/${id}`, at: createdAt, language, verdict }, source);
}
