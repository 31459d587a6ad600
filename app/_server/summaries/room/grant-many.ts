/** Grants minutes to any number of an exam's running sittings. The window's close is no limit. */
import { z } from 'zod';
import { isolated } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { addMinutes, grantId } from '#domain/work/attempt/clock.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { inRounds } from '#prisma/give-way.ts';
import type { ManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { archivedWords, findCohort, moreTimeSchema, type TimeGiven } from './more-time.ts';

/** A request that repeats its `key` grants nothing more. */
const examGrantSchema = moreTimeSchema.extend({ key: z.uuid() });
export type ExamGrant = z.infer<typeof examGrantSchema>;

export const grantToMany = (caller: Caller, given: unknown): Promise<TimeGiven> =>
  answerJson({ schema: examGrantSchema, find: findCohort, limit: 'grants', act: grantNow }, caller, given);

interface Sitting {
  id: string;
  name: string;
  /** `granted` means by a request with this key. */
  state: 'granted' | 'running' | 'ended';
}

const namesMax = 10;

/** Everyone whose attempt is free gets the minutes at once, and each of the others as soon as theirs is. */
async function grantNow(actor: Actor, given: ExamGrant, { archived }: ManagedCohort): Promise<TimeGiven> {
  if (archived) return refused(archivedWords);
  const { cohort, minutes, key } = given;
  const addition = { minutes, by: actor.id, at: now(), cohort, key };
  const running = only('running', await listSittings(actor, given));
  let added = 0;
  await inRounds(running, async (sittings) => {
    const attempts = sittings.map(({ id }) => id);
    added += await addMinutes(database(), lockingFree(actor, cohort, attempts), addition);
    return only('running', await listSittings(actor, { ...given, attempts }));
  });
  return answerOf(given, { running, added, after: await listSittings(actor, given) });
}

const only = (wanted: Sitting['state'], sittings: readonly Sitting[]): Sitting[] =>
  sittings.filter(({ state }) => state === wanted);

const listSittings = (actor: Actor, { cohort, assignment, attempts, key }: ExamGrant): Promise<Sitting[]> =>
  database().$select`
    select own.id, name,
      case when exists (select from "Grant" where id = ${grantId(key, Prisma.sql`own.id`)}) then 'granted'
        when "endedAt" is null then 'running' else 'ended' end as state
    from "Attempt" as own join "Account" on "Account".id = "accountId"
    where own.id in (select unnest(${uuids(attempts)})) and "examCohortId" = ${cohort}::uuid
      and assignment = ${assignment} and sitting is not null and "accountId" <> ${actor.id}::uuid
    order by name`;

/** Also locks the rows that the log points at, because its foreign keys would otherwise wait for them. */
const lockingFree = (actor: Actor, cohort: string, attempts: readonly string[]): Prisma.Sql => Prisma.sql`
  select id from "Attempt"
  where id = any(${uuids(attempts)}) and "endedAt" is null
    and exists (select from "Cohort" where id = ${cohort}::uuid for key share skip locked)
    and exists (select from "Account" where id = ${actor.id}::uuid for key share skip locked)
    and exists (select from "Account" where id = "accountId" for key share skip locked)
  for no key update skip locked`;

function answerOf(
  { attempts, minutes }: ExamGrant,
  { running, added, after }: { running: readonly Sitting[]; added: number; after: readonly Sitting[] },
): TimeGiven {
  const granted = only('granted', after).length;
  const busy = only('running', after);
  if (granted + busy.length === 0) return refused('They’re no longer writing. To give them more time, choose Reopen.');
  const wasRunning = new Set(running.map(({ id }) => id));
  const overtaken = only('ended', after).filter(({ id }) => wasRunning.has(id));
  if (added + busy.length + overtaken.length === 0)
    return { kind: 'done', message: 'Your first request had already granted the minutes.' };

  const ended = new Set(attempts).size - granted - busy.length - overtaken.length;
  const sentences = [
    granted > 0 && `Granted ${counted(minutes, 'minute')} to ${counted(granted, 'learner')}.`,
    ended > 0 && `${counted(ended, 'attempt')} had already ended.`,
    overtaken.length > 0 &&
      `The exam ended for ${named(overtaken)} just before. To give them more time, choose Reopen.`,
    busy.length > 0 && `The minutes haven’t reached ${named(busy)}. Try again in this dialog: nobody gets them twice.`,
  ];
  const message = sentences.filter(Boolean).join(' ');
  // A refusal keeps the dialog open, and with it the key.
  return busy.length > 0 ? refused(message) : { kind: 'done', message };
}

function named(sittings: readonly Sitting[]): string {
  const names = sittings.slice(0, namesMax).map(({ name }) => isolated(name));
  const others = sittings.length > namesMax ? [counted(sittings.length - namesMax, 'other')] : [];
  return withAnd([...names, ...others]);
}
