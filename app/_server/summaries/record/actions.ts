'use server';
/** The server actions for completion records on the standing page. */
import { currentCaller } from '#server/requests/session/session.ts';
import { makeRecord, withdrawRecord, type RecordMade, type RecordWithdrawn } from './records.ts';

/** Creates the actor's record, unless they already have a valid one. */
export async function makeOwnRecord(): Promise<RecordMade> {
  return makeRecord(await currentCaller());
}

/** Withdraws the record with this token, if it is the actor's. */
export async function withdrawOwnRecord(token: unknown): Promise<RecordWithdrawn> {
  return withdrawRecord(await currentCaller(), token);
}
