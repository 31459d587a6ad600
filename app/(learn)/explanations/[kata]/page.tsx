/** A kata's core technique in one sentence: the question, the field, and earlier submissions. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { Stakes } from '#app/(learn)/_course/stakes.tsx';
import { findKata, findExplanationTask } from '#content/catalogue.ts';
import { standaloneName } from '#contract/attempt/draft.ts';
import { requireActor } from '#server/session/session.ts';
import { listStakes } from '#server/standing/stakes.ts';
import { selectDueExam } from '#server/visibility/hiding.ts';
import { selectExplanationPage } from '#server/writing/explanation-page.ts';
import { proseDraft } from '#ui/draft/prose-language.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { HiddenPage } from '../../attempts/_history/hidden-page.tsx';
import { Earlier } from './_explain/earlier.tsx';
import { SentenceForm } from './_explain/sentence-form.tsx';

interface ExplanationPageProps {
  params: Promise<{ kata: string }>;
}

export async function generateMetadata({ params }: ExplanationPageProps): Promise<Metadata> {
  const kata = findKata((await params).kata);
  return { title: kata && `${kata.title} in one sentence` };
}

export default async function ExplanationPage({ params }: ExplanationPageProps) {
  const { kata: slug } = await params;
  const [kata, task] = [findKata(slug), findExplanationTask(slug)];
  if (kata === undefined || task === undefined) notFound();
  const actor = await requireActor();
  const due = await selectDueExam(actor, slug);
  if (due)
    return (
      <>
        <TopBar person={actor} />
        <HiddenPage by={due} />
      </>
    );
  const [{ writings, now }, stakes] = await Promise.all([selectExplanationPage(actor, slug), listStakes(actor, slug)]);
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <div className="mx-auto max-w-[44rem]">
          <p className="text-13 text-ink-3">{kata.title}, in one sentence</p>
          <h1 className="mt-1">{task.question}</h1>
          <p className="mt-2 text-ink-2">Audience: {task.reader}</p>
          <Stakes stakes={stakes} />
          {now.kind === 'open' ? (
            <SentenceForm
              key={standaloneName(now.text)}
              account={actor.id}
              kata={slug}
              text={now.text}
              draft={proseDraft(now.draft)}
            />
          ) : (
            writings[0]?.may.selfAssess !== true && <p className="note mt-6">{now.message}</p>
          )}
          <Earlier writings={writings} />
        </div>
      </main>
    </>
  );
}
