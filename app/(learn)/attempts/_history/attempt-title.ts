import type { Metadata } from 'next';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { selectKataTitle } from '#server/cohorts/kata/select-katas.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { selectAttemptSubject } from '#server/summaries/history/names.ts';
import { incidentName } from '#ui/prose/incident-name.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';

/**
 * The title of a page about an attempt, such as "Draft 4 · Attempt 2 · Raft leader election". Instructors get the
 * learner's name too.
 */
export async function attemptTitle(id: string, page?: string): Promise<Metadata> {
  const actor = await requireActor();
  const subject = await selectAttemptSubject(actor, id);
  if (subject.kind === 'unknown' || subject.kind === 'withheld') return notFoundTitle;
  const kata = await selectKataTitle(actor, subject.kata);
  if (subject.kind === 'hidden') return titled('Hidden work', kata);
  const { learner, number, incident } = subject;
  const about = incident === null ? kata : incidentName(incident, await selectIncidentTitles(actor));
  return titled(page, learner, `Attempt ${number}`, about);
}
