/** Reads of an attempt by its id, behind the check that its pages make first. */
import type { Seen, Viewer } from '#domain/work/access/reader.ts';
import { visibilityOfAttempt } from '#domain/work/access/visibility.ts';
import * as drafts from '#domain/work/draft/read-drafts.ts';
import * as attempts from '#domain/work/history/attempts.ts';
import { readTimeline, type Timeline } from '#domain/work/history/timeline.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { selectKata } from '../cohorts/kata/select-katas.ts';
import { asViewer } from '../readers.ts';
import type { Actor } from '../requests/session/actor.ts';

async function ifShown<Found>(
  viewer: Viewer,
  id: string,
  read: (viewer: Viewer, attempt: Seen<Attempt>) => Promise<Found>,
) {
  const visibility = await visibilityOfAttempt(viewer, id);
  return visibility.kind === 'shown' ? read(viewer, visibility.work) : null;
}

export const selectOptionalTimeline = (
  actor: Actor,
  id: string,
  paging: Omit<Parameters<typeof readTimeline>[2], 'definition'>,
): Promise<Timeline | null> =>
  ifShown(asViewer(actor), id, async (viewer, attempt) =>
    readTimeline(viewer, attempt, { ...paging, definition: await selectKata(actor, attempt.kata) }),
  );

export const listComparable = async (actor: Actor, id: string): Promise<attempts.ComparableAttempt[]> =>
  (await ifShown(asViewer(actor), id, attempts.listComparable)) ?? [];

export const listDrafts = async (viewer: Viewer, id: string): Promise<drafts.DraftRow[]> =>
  (await ifShown(viewer, id, drafts.listDrafts)) ?? [];
