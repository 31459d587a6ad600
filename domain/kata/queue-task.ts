/** Asks a worker to check an upload, or to regrade an assignment. */
import { kataTaskWaits } from '#contract/folder/task.ts';
import { jobChannel } from '#contract/job/queue.ts';
import { now } from '../clock.ts';
import type { Prisma } from '#prisma/generated/client.ts';

/** It replaces the kata's check or the regrade's task, whose worker then stops. */
export async function queueTask(
  transaction: Prisma.TransactionClient,
  task:
    | ({ kind: 'check'; kata: string } & Pick<Prisma.KataTaskUncheckedCreateInput, 'files' | 'pictures' | 'remarks'>)
    | { kind: 'regrade'; regradeId: string },
): Promise<void> {
  await transaction.kataTask.deleteMany({ where: task.kind === 'check' ? { kata: task.kata, kind: task.kind } : task });
  await transaction.kataTask.create({ data: { ...task, createdAt: now() }, select: { id: true } });
  await transaction.$executeRaw`select pg_notify(${jobChannel}, ${kataTaskWaits})`;
}
