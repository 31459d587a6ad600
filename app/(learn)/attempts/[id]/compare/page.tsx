import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { visibilityOfAttempt } from '#domain/work/access/visibility.ts';
import { listComparable } from '#domain/work/history/attempts.ts';
import { readTimeline } from '#domain/work/history/timeline.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { Link } from '#ui/controls/link.tsx';
import { CompareForm } from '#ui/history/compare-form.tsx';
import { CompareView } from '#ui/history/compare-view.tsx';
import { proseText } from '#ui/prose/flat-prose.ts';
import { compareLines } from '#ui/text/line-difference.ts';
import { attemptTitle } from '../../_history/attempt-title.ts';
import { comparedSide } from '../../_history/compared-side.tsx';
import { HiddenPage } from '../../_history/hidden-page.tsx';
import { Crumbs } from '../../_history/page-frame.tsx';
import { choicesOf } from '../choices-of.ts';
import { selectOptionalSide } from '../select-side.ts';

interface ComparePageProps {
  params: Promise<{ id: string }>;
  searchParams: Promise<Record<'left' | 'right' | 'part', string | string[] | undefined>>;
}

export async function generateMetadata({ params }: ComparePageProps): Promise<Metadata> {
  return attemptTitle((await params).id, 'Compare');
}

export default async function ComparePage({ params, searchParams }: ComparePageProps) {
  const [{ id }, query, actor] = await Promise.all([params, searchParams, requireActor()]);
  const viewer = asViewer(actor);
  const visibility = await visibilityOfAttempt(viewer, id);
  if (visibility.kind === 'hidden') return <HiddenPage by={visibility.by} />;
  if (visibility.kind !== 'shown' || typeof query.left !== 'string' || typeof query.right !== 'string') notFound();
  const attempt = visibility.work;
  const [left, right, others, timeline] = await Promise.all([
    selectOptionalSide(viewer, attempt, query.left),
    selectOptionalSide(viewer, attempt, query.right),
    listComparable(viewer, attempt),
    readTimeline(viewer, attempt, { definition: await selectKata(actor, attempt.kata) }),
  ]);
  if (left === null || right === null) notFound();

  // Prose is compared separately. Without code, it is the only part.
  const bare = left.language === null && right.language === null;
  const hasProse = left.prose !== null || right.prose !== null;
  const inProse = bare || (hasProse && query.part === 'prose');
  const textOf = (side: typeof left) => (inProse ? proseText(side.prose) : side.source);
  const choices = choicesOf(timeline, [left, right], others);
  const nameOf = ({ id: of, own }: typeof left) => {
    const { name, group } = choices.find((choice) => choice.id === of)!;
    return own || group === undefined ? name : `${name} (${group})`;
  };
  const sides = [left, right].map((side) => comparedSide({ ...side, name: nameOf(side) }, textOf(side)));
  const [before, after] = sides as [(typeof sides)[0], (typeof sides)[0]];
  const { added, removed } = compareLines(before.text, after.text);
  const title = `${timeline.definition?.title ?? timeline.kata}, attempt ${timeline.number}`;
  return (
    <main id="main" tabIndex={-1} className="compare">
      <h1 className="sr-only">
        {before.name} compared with {after.name}
      </h1>
      <div className="compare-top">
        <Crumbs crumbs={[{ title, href: `/attempts/${id}` }, { title: 'Compare' }]} learner={visibility.learner} />
        <CompareForm
          key={`${left.id} ${right.id}`}
          action={`/attempts/${id}/compare`}
          choices={choices}
          left={left.id}
          right={right.id}
          part={inProse && !bare ? 'prose' : undefined}
        />
      </div>
      {hasProse && !bare && <Parts id={id} left={left.id} right={right.id} prose={inProse} />}
      <CompareView
        key={`${left.id} ${right.id} ${inProse}`}
        left={before}
        right={after}
        prose={inProse}
        lines={{ added, removed }}
      />
    </main>
  );
}

function Parts({ id, left, right, prose }: { id: string; left: string; right: string; prose: boolean }) {
  const href = `/attempts/${id}/compare?left=${left}&right=${right}`;
  return (
    <nav className="filter tabs px-6 max-wide:px-4" aria-label="Content to compare">
      <Link className="tab" href={href} aria-current={prose ? undefined : 'page'}>
        Code
      </Link>
      <Link className="tab" href={`${href}&part=prose`} aria-current={prose ? 'page' : undefined}>
        Prose
      </Link>
    </nav>
  );
}
