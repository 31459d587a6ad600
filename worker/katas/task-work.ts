/** What a check or a regrade has to work with. */
import type { Language } from '#contract/language/languages.ts';
import type { Judge } from '#grader/judge.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { Concluding, Progress, Task } from './task-store.ts';

export interface TaskContext {
  database: PrismaClient;
  judge: Pick<Judge, 'grade' | 'on'>;
  /** The optional languages that this worker has now. */
  languages(): readonly Language[];
  log(line: string): void;
}

export interface Working extends TaskContext {
  /** Call it before each judgement. It gives way to more urgent work, and rejects if the task is no longer ours. */
  takeTurn(progress: Progress): Promise<void>;
}

/** `unfinished` lets other tasks go first. Rejects for a failure of ours, which gets another try. */
export type TaskWork = (task: Task, working: Working) => Promise<Concluding | 'unfinished'>;
