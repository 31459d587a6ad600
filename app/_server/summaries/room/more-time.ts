/** More time in an exam. A request names its attempts and their states, so it does only what the page offered. */
import { z } from 'zod';
import { isolated } from '#content/words/visible-text.ts';
import { assignmentKeySchema } from '#contract/teaching/assignment-key.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import { now } from '#domain/clock.ts';
import { denied } from '#domain/decision.ts';
import { grantToSittings, reopenSitting } from '#domain/work/exam/more-time.ts';
import { listSittings } from '#domain/work/exam/sittings.ts';
import { eachWhenFree } from '#prisma/give-way.ts';
import { tryHoldingCohort } from '#server/cohorts/cohort/hold-cohort.ts';
import { selectManagedCohort, type ManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { minutesSchema } from '#server/work/attempt/grant.ts';

/** About as many as fit in a request (contract/access/body-limits.ts). */
const attemptsMax = 20_000;

const attemptsSchema = z
  .array(z.uuid(missing.attempt))
  .max(attemptsMax, `One request can reach up to ${grouped(attemptsMax)} learners. Take one section at a time.`)
  .default([]);

/** A request that repeats its `key` grants nothing more. */
const moreTimeSchema = assignmentKeySchema
  .extend({ running: attemptsSchema, ended: attemptsSchema, minutes: minutesSchema, key: z.uuid() })
  .refine(({ running, ended }) => running.length + ended.length > 0, 'Choose at least one learner.');
export type MoreTime = z.input<typeof moreTimeSchema>;
type Asked = z.output<typeof moreTimeSchema>;

export type TimeGiven = { kind: 'done'; message: string } | Refused;

const find = {
  subject: (actor: Actor, { cohort }: Asked) => selectManagedCohort(actor, cohort),
  orSay: missing.cohort,
};

const archivedWords = 'This cohort is archived.';

export const giveTime = (caller: Caller, given: unknown): Promise<TimeGiven> =>
  answerJson({ schema: moreTimeSchema, find, limit: 'grants', act: giveNow }, caller, given);

/** The running clocks come first, because they may be about to run out. */
async function giveNow(actor: Actor, given: Asked, { archived }: ManagedCohort): Promise<TimeGiven> {
  if (archived) return refused(archivedWords);
  const answers: TimeGiven[] = [];
  if (given.running.length > 0) answers.push(await grantToRunning(actor, given));
  if (given.ended.length > 0) answers.push(await reopenEach(actor, given));
  const message = answers.map((answer) => answer.message).join(' ');
  return answers.some(({ kind }) => kind === 'refused') ? refused(message) : { kind: 'done', message };
}

const againWords = 'To reopen their exam, press More time again.';

async function grantToRunning(actor: Actor, given: Asked): Promise<TimeGiven> {
  const { cohort, assignment, running: attempts, minutes, key } = given;
  const addition = { minutes, by: actor.id, at: now(), cohort, key };
  const { added, granted, busy, overtaken } = await grantToSittings(
    asCohort(cohort),
    { assignment, attempts },
    addition,
  );
  if (granted + busy.length === 0) return refused(`They’re no longer writing. ${againWords}`);
  if (added + busy.length + overtaken.length === 0)
    return { kind: 'done', message: 'Your first request had already granted the minutes.' };

  const ended = new Set(attempts).size - granted - busy.length - overtaken.length;
  const sentences = [
    granted > 0 && `Granted ${counted(minutes, 'minute')} to ${counted(granted, 'learner')}.`,
    ended > 0 && `${counted(ended, 'attempt')} had already ended.`,
    overtaken.length > 0 && `The exam ended for ${named(overtaken)} just before. ${againWords}`,
    busy.length > 0 && `The minutes haven’t reached ${named(busy)}. Try again in this dialog: nobody gets them twice.`,
  ];
  const message = sentences.filter(Boolean).join(' ');
  // A refusal keeps the dialog open, and with it the key.
  return busy.length > 0 ? refused(message) : { kind: 'done', message };
}

const namesMax = 10;

function named(names: readonly string[]): string {
  const others = names.length > namesMax ? [counted(names.length - namesMax, 'other')] : [];
  return withAnd([...names.slice(0, namesMax).map(isolated), ...others]);
}

const reasonsMax = 3;
const busyWords = 'Their attempt is busy. Try again in a moment.';

/** Each learner gets a transaction and a full clock of their own. Repeating an interrupted request does the rest. */
async function reopenEach(actor: Actor, given: Asked): Promise<TimeGiven> {
  const { cohort, assignment, ended: attempts, minutes } = given;
  const sittings = await listSittings(asCohort(cohort), { assignment, attempts });
  if (sittings.length === 0) return refused(missing.attempt);
  const inOrder = sittings.toSorted((one, other) => one.id.localeCompare(other.id));
  const denials: { name: string; message: string }[] = [];
  const busy = await eachWhenFree(inOrder, async (sitting) => {
    const decision = await tryHoldingCohort(cohort, 'course', async (transaction, isOpen) =>
      isOpen ? reopenSitting(transaction, actor.id, sitting, { ...given, attempts }) : denied(archivedWords),
    );
    if (decision?.kind !== 'allowed')
      denials.push({ name: sitting.name, message: decision?.message ?? missing.attempt });
  });
  denials.unshift(...busy.map(({ name }) => ({ name, message: busyWords })));
  if (attempts.length === 1 && denials[0]) return refused(denials[0].message);
  const reasons = denials.map(({ name, message }) => `${isolated(name)}: ${message}`);
  const skipped = reasons.length === 0 ? [] : [`Skipped ${reasons.length}.`, ...reasons.slice(0, reasonsMax)];
  if (reasons.length === sittings.length) return refused(skipped.join(' '));
  const reopened = `Reopened ${counted(sittings.length - reasons.length, 'attempt')} for ${counted(minutes, 'minute')}.`;
  return { kind: 'done', message: [reopened, ...skipped].join(' ') };
}
