import type { Metadata } from 'next';
import { visibilityOfAttempt } from '#domain/work/access/visibility.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { selectKataTitle } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { incidentName } from '#ui/prose/incident-name.ts';
import { withheldTitle } from '#ui/prose/withheld.tsx';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';

/**
 * The title of a page about an attempt, such as "Draft 4 · Attempt 2 · Raft leader election". Instructors get the
 * learner's name too.
 */
export async function attemptTitle(id: string, page?: string): Promise<Metadata> {
  const actor = await requireActor();
  const visibility = await visibilityOfAttempt(asViewer(actor), id);
  if (visibility.kind === 'hidden') return titled('Hidden work', await selectKataTitle(actor, visibility.kata));
  // Only the attempt's own page says that it is withheld.
  if (visibility.kind !== 'shown') return visibility.kind === 'withheld' && !page ? withheldTitle : notFoundTitle;
  const { kata, number, incident } = visibility.work;
  const about =
    incident === null ? await selectKataTitle(actor, kata) : incidentName(incident, await selectIncidentTitles(actor));
  return titled(page, visibility.learner?.name, `Attempt ${number}`, about);
}
