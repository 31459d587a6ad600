import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { comparedSide } from '#app/(learn)/attempts/_history/compared-side.tsx';
import { HiddenPage } from '#app/(learn)/attempts/_history/hidden-page.tsx';
import { Crumbs, learnerHref } from '#app/(learn)/attempts/_history/page-frame.tsx';
import { comparisonTitle } from '#app/(learn)/submissions/titles.ts';
import { visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { selectOptionalSubmissionName } from '#server/summaries/history/names.ts';
import { selectOptionalSubmission, type SubmissionDetail } from '#server/work/submission/queries.ts';
import { CompareView } from '#ui/history/compare-view.tsx';
import { compareLines } from '#ui/text/line-difference.ts';

type Params = Promise<{ id: string; other: string }>;

export async function generateMetadata({ params }: { params: Params }): Promise<Metadata> {
  const [{ id, other }, actor] = await Promise.all([params, requireActor()]);
  const [left, right] = await Promise.all([
    selectOptionalSubmissionName(actor, id),
    selectOptionalSubmissionName(actor, other),
  ]);
  return { title: comparisonTitle(left, right) };
}

export default async function ComparePage({ params }: { params: Params }) {
  const [{ id, other }, actor] = await Promise.all([params, requireActor()]);
  const visibilities = await Promise.all([
    visibilityOfSubmission(asViewer(actor), id),
    visibilityOfSubmission(asViewer(actor), other),
  ]);
  if (visibilities.some(({ kind }) => kind === 'unknown')) notFound();
  const hidden = visibilities.find((visibility) => visibility.kind === 'hidden');
  if (hidden) return <HiddenPage by={hidden.by} />;
  const [left, right] = await Promise.all([
    selectOptionalSubmission(actor, id),
    selectOptionalSubmission(actor, other),
  ]);
  if (left === null || right === null || left.kata !== right.kata || left.owner !== right.owner) notFound();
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
              title: right.kataTitle,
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
