'use server';
/** What the standing asks for when it comes to records of completion. */
import { currentActor } from '../account/session.ts';
import { makeRecord, withdrawRecord, type RecordMade, type RecordWithdrawn } from './make-record.ts';

/** Makes the record of whoever asks, where there is none that is valid. */
export async function makeOwnRecord(): Promise<RecordMade> {
  return makeRecord(await currentActor());
}

/** Withdraws the record with this token, if it is theirs. */
export async function withdrawOwnRecord(token: unknown): Promise<RecordWithdrawn> {
  return withdrawRecord(await currentActor(), token);
}
