'use server';
/** The server action of an exam's room. */
import { currentCaller } from '#server/requests/session/session.ts';
import { giveTime, type MoreTime, type TimeGiven } from './more-time.ts';

/** Adds minutes to running sittings, and lets ended ones run again for as many. */
export async function giveExamTime(input: MoreTime): Promise<TimeGiven> {
  return giveTime(await currentCaller(), input);
}
