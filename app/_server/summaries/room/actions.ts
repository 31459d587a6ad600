'use server';
/** The server actions of an exam's room. */
import { currentCaller } from '#server/requests/session/session.ts';
import { grantToMany, reopen, type ExamGrant, type MoreTime, type TimeGiven } from './more-time.ts';

/** Adds minutes to running sittings. */
export async function grantExamMinutes(input: ExamGrant): Promise<TimeGiven> {
  return grantToMany(await currentCaller(), input);
}

/** Lets ended sittings run again, for some minutes from now. */
export async function reopenExams(input: MoreTime): Promise<TimeGiven> {
  return reopen(await currentCaller(), input);
}
