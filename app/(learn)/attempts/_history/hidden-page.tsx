/** Replaces a page about earlier work while a from-memory attempt is open. */
import { findKata } from '#content/catalogue.ts';
import { HiddenNote } from '#ui/history/hidden-note.tsx';
import { HistoryPageFrame } from './page-frame.tsx';

export function HiddenPage({ slug }: { slug: string }) {
  const title = findKata(slug)?.title ?? slug;
  return (
    <HistoryPageFrame crumbs={[{ title }]} learner={null}>
      <h1 className="mt-4 mb-4">{title}</h1>
      <HiddenNote slug={slug} title={title} />
    </HistoryPageFrame>
  );
}
