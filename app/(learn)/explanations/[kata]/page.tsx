/** The address that every step about a kata's sentence links to. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { selectDueExam } from '#domain/work/access/read-hidings.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { findExplanationTask } from '#server/work/writing/standalone-texts.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { sentencePage } from '../../_sentence/sentence-page.tsx';
import { HiddenPage } from '../../attempts/_history/hidden-page.tsx';

interface ExplanationPageProps {
  params: Promise<{ kata: string }>;
}

export async function generateMetadata({ params }: ExplanationPageProps): Promise<Metadata> {
  const kata = publicKatas.find((await params).kata);
  return { title: kata && `${kata.title} in one sentence` };
}

export default async function ExplanationPage({ params }: ExplanationPageProps) {
  const { kata } = await params;
  if (findExplanationTask(kata) === undefined) notFound();
  const actor = await requireActor();
  const due = await selectDueExam(asViewer(actor), kata);
  if (due === undefined) return sentencePage(actor, kata);
  return (
    <>
      <TopBar person={actor} />
      <HiddenPage by={due} />
    </>
  );
}
