/** Reads what the panels beside the board need, apart from the board itself. Server only. */
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import { listOpenRequests } from '#domain/work/conversation/conversations.ts';
import type { AtWork } from '#domain/work/summary/board.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { countUnjoined } from '#server/cohorts/roster/queries.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectCohortKatas, showsWorkOn } from '#server/summaries/board/cohort-katas.ts';
import { listAtWork } from '#server/summaries/board/select-board.ts';
import type { NamedRequest } from './needs.ts';

export interface Side {
  atWork: readonly AtWork[];
  requests: readonly NamedRequest[];
  unjoined: number;
  titles: IncidentTitles;
  katas: KnownKatas;
}

/** The caller must have checked that the actor manages the cohort. */
export async function selectSide(actor: Actor, cohortId: string): Promise<Side> {
  const [atWork, asked, unjoined, titles] = await Promise.all([
    listAtWork(actor, cohortId),
    listOpenRequests(asViewer(actor), asCohort(cohortId)),
    countUnjoined(cohortId),
    selectIncidentTitles(actor),
  ]);
  const katas = await selectCohortKatas(actor, cohortId, [...atWork, ...asked]);
  const requests = asked
    .filter((request) => showsWorkOn(katas, request))
    .map(({ kata, ...request }) => ({ ...request, about: katas.find(kata)?.shortTitle ?? kata }));
  return { atWork, requests, unjoined, titles, katas };
}
