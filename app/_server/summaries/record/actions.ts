'use server';
/** The server actions for records on the Progress page. */
import { currentCaller } from '#server/requests/session/session.ts';
import { makeRecord, withdrawRecord, type RecordMade, type RecordWithdrawn } from './records.ts';

/** Creates the actor's record of a track, or without one their record of completion, unless they have a valid one. */
export async function makeOwnRecord(track?: unknown): Promise<RecordMade> {
  return makeRecord(await currentCaller(), track);
}

/** Withdraws the record with this token, if it is the actor's. */
export async function withdrawOwnRecord(token: unknown): Promise<RecordWithdrawn> {
  return withdrawRecord(await currentCaller(), token);
}
