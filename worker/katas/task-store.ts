/** A worker's reads and writes of `KataTask` rows. Each write names its try, so a worker that lost a task changes nothing. */
import type { PictureList } from '#contract/folder/pictures.ts';
import type { ReportLine, TaskOutcome } from '#contract/folder/task.ts';
import { printable, wellFormed } from '#contract/text/sanitise.ts';
import { tell } from '#domain/queue.ts';
import { isBeingSat } from '#domain/work/own-kata/use.ts';
import { Prisma, type PrismaClient } from '#prisma/generated/client.ts';
import { givingWay, whenFree } from '#prisma/give-way.ts';

export interface Task {
  id: string;
  kata: string;
  kind: 'check' | 'regrade';
  regradeId: string | null;
  files: Uint8Array | null;
  pictures: PictureList;
  /** `FileRemarks`, or empty. */
  remarks: unknown;
  stepsDone: number;
  /** Including this one. */
  tries: number;
}

export interface Progress {
  stepsDone: number;
  steps: number;
  lines: readonly ReportLine[];
}

export interface Ending {
  outcome: TaskOutcome;
  lines: readonly ReportLine[];
}

/** If a worker dies, another takes its task after this long. */
export const leaseMs = 30_000;

const fromNow = (ms: number): Prisma.Sql => Prisma.sql`now() + ${ms}::int * interval '1 ms'`;
const isHeld = ({ id, tries }: Task): Prisma.Sql =>
  Prisma.sql`id = ${id}::uuid and tries = ${tries}::int and state = 'running'`;

/** Whether the task `t` checks a kata on which someone is sitting an exam. The upload may mend that exam's suite. */
const isForExam = Prisma.sql`(t.kind = 'check' and ${isBeingSat(Prisma.sql`t.kata`)})`;

const cohortOf = (task: 't' | 'other'): Prisma.Sql =>
  Prisma.raw(`coalesce((select "cohortId" from "OwnKata" where slug = ${task}.kata),
    (select "cohortId" from "AssignmentRegrade" where id = ${task}."regradeId"))`);

export async function isUrgent(database: PrismaClient, { id }: Task): Promise<boolean> {
  const rows = await database.$queryRaw<unknown[]>`select 1 from "KataTask" t where id = ${id}::uuid and ${isForExam}`;
  return rows.length > 0;
}

/**
 * A check for a running exam goes first, and then the cohort that has waited longest. A task that has been worked on
 * keeps that time in `heldUntil`, which sends all of its cohort's tasks to the back.
 */
export async function takeTask(database: PrismaClient, which: 'any' | 'urgent' = 'any'): Promise<Task | undefined> {
  const [task] = await database.$queryRaw<Task[]>`
    with chosen as materialized (
      select t.id from "KataTask" t
      where t.state <> 'done' and (t."heldUntil" is null or t."heldUntil" <= ${fromNow(1)})
        ${which === 'urgent' ? Prisma.sql`and ${isForExam}` : Prisma.empty}
      order by ${isForExam} desc, greatest(t."createdAt", (
        select max(other."heldUntil") from "KataTask" other where ${cohortOf('other')} = ${cohortOf('t')})),
        t."heldUntil" nulls first, t."createdAt"
      limit 1 for update of t skip locked)
    update "KataTask" set state = 'running', tries = tries + 1, "heldUntil" = ${fromNow(leaseMs)}
    where id = (select id from chosen)
    returning id, coalesce(kata, (select kata from "AssignmentRegrade" where id = "regradeId")) as kata, kind::text,
      "regradeId", files, pictures, remarks, "stepsDone", tries`;
  return task;
}

/** Renews the lease. False if the task has been replaced, deleted or given to another worker. */
export async function holdTask(database: PrismaClient, task: Task, progress?: Progress): Promise<boolean> {
  const noted = progress
    ? Prisma.sql`, "stepsDone" = ${progress.stepsDone}::int, steps = ${progress.steps}::int, lines = ${stored(progress.lines)}`
    : Prisma.empty;
  const count = await database.$executeRaw`
    update "KataTask" set "heldUntil" = ${fromNow(leaseMs)} ${noted} where ${isHeld(task)}`;
  return count > 0;
}

/** Returns the task to the queue, without using up a try. */
export const handBackTask = (database: PrismaClient, task: Task): Promise<number> =>
  database.$executeRaw`
    update "KataTask" set state = 'queued', tries = tries - 1, "heldUntil" = now() where ${isHeld(task)}`;

/** Uses up the try. The next waits a moment, because a shortage of memory or processes may soon be over. */
export const failTask = (database: PrismaClient, task: Task): Promise<number> =>
  database.$executeRaw`update "KataTask" set state = 'queued', "heldUntil" = ${fromNow(5000)} where ${isHeld(task)}`;

export type Concluding = (transaction: Prisma.TransactionClient) => Ending | Promise<Ending>;

/** Ends the task, unless it is no longer ours. `conclude` runs in the same transaction, and perhaps more than once. */
export async function finishTask(database: PrismaClient, task: Task, conclude: Concluding): Promise<void> {
  const finish = async (transaction: Prisma.TransactionClient): Promise<void> => {
    // The kata or the regrade before its task, as in an upload or a deletion.
    const [owner] = await transaction.$queryRaw<{ cohortId: string }[]>(
      task.regradeId === null
        ? Prisma.sql`select "cohortId" from "OwnKata" where slug = ${task.kata} for update`
        : Prisma.sql`select "cohortId" from "AssignmentRegrade" where id = ${task.regradeId}::uuid for update`,
    );
    const held = await transaction.$executeRaw`select from "KataTask" where ${isHeld(task)} for update`;
    if (owner === undefined || held === 0) return;
    const { outcome, lines } = await conclude(transaction);
    // A fit upload has become a version. Any other stays, so that its author can look at its texts.
    const emptied = outcome === 'fit' ? Prisma.sql`files = null, pictures = '{}',` : Prisma.empty;
    await transaction.$executeRaw`
      update "KataTask" set state = 'done', outcome = ${outcome}, lines = ${stored(lines)}, ${emptied}
        "stepsDone" = steps, "heldUntil" = now() where id = ${task.id}::uuid`;
    await tell(transaction, { kind: 'cohort', id: owner.cohortId });
  };
  await whenFree(() => database.$transaction((transaction) => givingWay(transaction, () => finish(transaction))));
}

/** More than a check of the largest folder has. */
const linesMax = 200;
const detailsMax = 10;
const unitsMax = 2500;

/** The texts quote the kata's author, and jsonb refuses U+0000 and lone surrogates. */
function stored(lines: readonly ReportLine[]): Prisma.Sql {
  const safe = lines.slice(0, linesMax).map(({ mark, text, details, repeat }) => ({
    mark,
    text: printable(text, unitsMax),
    details: details.slice(0, detailsMax).map((detail) => printable(detail, unitsMax)),
    repeat: repeat && { ...repeat, file: wellFormed(repeat.file, unitsMax) },
  }));
  return Prisma.sql`${JSON.stringify(safe)}::jsonb`;
}
