import type { Metadata } from 'next';
import { findGuide } from '#server/entrances/help/manual.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { HelpPage } from '../_help/help-page.tsx';

interface Params {
  params: Promise<{ guide: string }>;
}

export async function generateMetadata({ params }: Params): Promise<Metadata> {
  const guide = await findGuide((await params).guide);
  return guide ? titled(guide.title, 'Help') : notFoundTitle;
}

export default async function GuidePage({ params }: Params) {
  const { guide } = await params;
  return <HelpPage name={guide} />;
}
