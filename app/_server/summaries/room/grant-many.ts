/** Grants minutes to any number of an exam's running sittings, in one transaction. The window's close is no limit. */
import { z } from 'zod';
import { counted } from '#contract/text/counted.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { holdCohort } from '#server/cohorts/cohort/hold-cohort.ts';
import { refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { addMinutes } from '#server/work/attempt/grant.ts';
import { archivedWords, findCohort, moreTimeSchema, type TimeGiven } from './more-time.ts';

/** A request that repeats its `key` grants nothing more. */
const examGrantSchema = moreTimeSchema.extend({ key: z.uuid() });
export type ExamGrant = z.infer<typeof examGrantSchema>;

export const grantToMany = (caller: Caller, given: unknown): Promise<TimeGiven> =>
  answerJson({ schema: examGrantSchema, find: findCohort, limit: 'grants', act: grantNow }, caller, given);

const grantNow = (actor: Actor, { cohort, kata, attempts, minutes, key }: ExamGrant): Promise<TimeGiven> =>
  holdCohort(cohort, 'member', async (transaction, isOpen) => {
    if (!isOpen) return refused(archivedWords);
    // Two grants lock in the same order, and no other transaction waits for a running sitting while it holds another.
    const running = await transaction.$queryRaw<{ id: string }[]>`
      select id from "Attempt"
      where id = any(${uuids(attempts)}) and "examCohortId" = ${cohort}::uuid and kata = ${kata}
        and sitting is not null and "endedAt" is null and "accountId" <> ${actor.id}::uuid
      order by id for update`;
    if (running.length === 0) return refused('They’re no longer writing. To give them more time, choose Reopen.');
    const ids = running.map(({ id }) => id);
    const extended = await addMinutes(transaction, ids, { minutes, by: actor.id, cohort, key });
    if (extended.length === 0) return { kind: 'done', message: 'Your first request had already granted the minutes.' };
    const ended = new Set(attempts).size - running.length;
    const granted = `Granted ${counted(minutes, 'minute')} to ${counted(running.length, 'learner')}.`;
    return {
      kind: 'done',
      message: ended === 0 ? granted : `${granted} ${counted(ended, 'attempt')} had already ended.`,
    };
  });
