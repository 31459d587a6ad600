import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { guides, isGuide } from '../_help/guides.ts';
import { HelpPage } from '../_help/help-page.tsx';

interface Params {
  params: Promise<{ guide: string }>;
}

export async function generateMetadata({ params }: Params): Promise<Metadata> {
  const { guide } = await params;
  return isGuide(guide) ? titled(guides[guide], 'Help') : notFoundTitle;
}

export default async function GuidePage({ params }: Params) {
  const { guide } = await params;
  if (!isGuide(guide)) notFound();
  return <HelpPage guide={guide} />;
}
