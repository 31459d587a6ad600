import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { attemptTitle } from '#app/(learn)/attempts/_history/attempt-title.ts';
import { HiddenPage } from '#app/(learn)/attempts/_history/hidden-page.tsx';
import { HistoryPageFrame } from '#app/(learn)/attempts/_history/page-frame.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { visibilityOfAttempt } from '#domain/work/access/visibility.ts';
import { listDrafts, selectOptionalRevision } from '#domain/work/draft/read-drafts.ts';
import { selectKataTitle } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { SourceView } from '#ui/editor/source-view.tsx';
import { Fact } from '#ui/history/fact.tsx';
import { spanText } from '#ui/history/time-words.ts';
import { proseText } from '#ui/prose/flat-prose.ts';
import { PrintedText } from '#ui/text/printed-text.tsx';
import { Moment } from '#ui/time/moment.tsx';

interface DraftPageProps {
  params: Promise<{ id: string; revision: string }>;
}

/** Returns 0, which no draft has, if the text is not a number. */
const revisionOf = (text: string): number => (/^\d{1,10}$/.test(text) ? Number(text) : 0);

export async function generateMetadata({ params }: DraftPageProps): Promise<Metadata> {
  const { id, revision } = await params;
  return attemptTitle(id, `Version ${revisionOf(revision)}`);
}

export default async function DraftPage({ params }: DraftPageProps) {
  const [{ id, revision }, actor] = await Promise.all([params, requireActor()]);
  const viewer = asViewer(actor);
  const visibility = await visibilityOfAttempt(viewer, id);
  if (visibility.kind === 'hidden') return <HiddenPage by={visibility.by} />;
  if (visibility.kind !== 'shown') notFound();
  const { learner, work: attempt } = visibility;
  const [draft, drafts] = await Promise.all([
    selectOptionalRevision(viewer, attempt, revisionOf(revision)),
    listDrafts(viewer, attempt),
  ]);
  if (draft === null) notFound();
  const previous = drafts.findLast((one) => one.revision < draft.revision)?.revision;
  const next = drafts.find((one) => one.revision > draft.revision)?.revision;
  const title = `${await selectKataTitle(actor, attempt.kata)}, attempt ${attempt.number}`;
  const prose = proseText(draft.prose);
  return (
    <HistoryPageFrame
      crumbs={[{ title, href: `/attempts/${id}` }, { title: `Version ${draft.revision}` }]}
      learner={learner}
    >
      <div className="mt-3 flex flex-wrap items-center justify-between gap-x-8 gap-y-3">
        <h1>Version {draft.revision}</h1>
        <p className="flex flex-wrap gap-2">
          {previous !== undefined && (
            <Link className={buttonClass()} href={`/attempts/${id}/compare?left=d${previous}&right=d${draft.revision}`}>
              Compare with version {previous}
            </Link>
          )}
          <Step id={id} revision={previous}>
            Previous
          </Step>
          <Step id={id} revision={next}>
            Next
          </Step>
        </p>
      </div>
      <dl className="facts mt-4 mb-6">
        <Fact name="Saved">
          <Moment ms={draft.savedAt} />
        </Fact>
        <Fact name="Time elapsed">{spanText(draft.savedAt - attempt.startedAt.getTime())}</Fact>
        {draft.language && <Fact name="Language">{languageTraits[draft.language].name}</Fact>}
      </dl>
      {draft.language && (
        <SourceView
          key={draft.revision}
          options={{ source: draft.source, language: draft.language, label: `Version ${draft.revision}` }}
        />
      )}
      <PrintedText title="Code" text={draft.source} />
      {prose !== '' && (
        <>
          <h2 className="mt-6 mb-2">Prose</h2>
          <p className="prose whitespace-pre-wrap break-words">{visibleText(prose)}</p>
        </>
      )}
    </HistoryPageFrame>
  );
}

function Step({ id, revision, children }: { id: string; revision: number | undefined; children: string }) {
  if (revision === undefined) return null;
  return (
    <Link className={buttonClass({ look: 'ghost' })} href={`/attempts/${id}/drafts/${revision}`}>
      {children}
    </Link>
  );
}
