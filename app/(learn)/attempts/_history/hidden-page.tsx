/** Replaces a page about earlier work while a from-memory attempt is open, or an exam closes its kata. */
import type { Hiding } from '#domain/work/access/hiding.ts';
import { selectKataTitle } from '#server/cohorts/kata/select-katas.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { HiddenNotes } from '#ui/history/hidden-note.tsx';
import { HistoryPageFrame } from './page-frame.tsx';

export async function HiddenPage({ by }: { by: Hiding }) {
  const title = await selectKataTitle(await requireActor('seated'), by.kata);
  return (
    <HistoryPageFrame crumbs={[{ title }]} learner={null}>
      <h1 className="mt-4 mb-4 wrap-anywhere">{title}</h1>
      <HiddenNotes hidings={[by]} titleOf={() => title} />
    </HistoryPageFrame>
  );
}
