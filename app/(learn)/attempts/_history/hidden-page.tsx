/** Replaces a page about earlier work while a from-memory attempt is open, or an exam is due. */
import { findKata } from '#content/catalogue.ts';
import type { Hiding } from '#server/work/visibility/policy.ts';
import { HiddenNotes } from '#ui/history/hidden-note.tsx';
import { HistoryPageFrame } from './page-frame.tsx';

export function HiddenPage({ by }: { by: Hiding }) {
  const title = findKata(by.kata)?.title ?? by.kata;
  return (
    <HistoryPageFrame crumbs={[{ title }]} learner={null}>
      <h1 className="mt-4 mb-4">{title}</h1>
      <HiddenNotes hidings={[by]} />
    </HistoryPageFrame>
  );
}
