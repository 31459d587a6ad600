/**
 * A judge for programs that never return. Lower limits would also cut short its search for the endless function, which
 * needs seconds on a busy machine.
 */
import type { Judge, JudgeOptions } from '#grader/judge.ts';
import { openSandboxProcess, type SandboxProcess } from '../processes/sandbox-process.ts';
import { judgeWith } from './shared-judge.ts';

export interface HastyJudge extends Judge {
  /** As `grade`, but an execution runs out of time early. The search that follows has the usual limits. */
  gradeEndless: Judge['grade'];
}

/** One submission at a time. `cpuMs` must let the program reach its loop. */
export function hastyJudge(cpuMs: number, options: Partial<JudgeOptions> = {}): HastyJudge {
  let isHasty = false;
  const openProcess = async (): Promise<SandboxProcess> => {
    const process = await openSandboxProcess();
    return {
      ...process,
      exchange: (request, limits, onProgress) =>
        process.exchange(request, isHasty && request.kind === 'judge' ? { ...limits, cpuMs } : limits, onProgress),
    };
  };
  const judge = judgeWith({ submissionsPerIsolate: 0, openProcess, ...options });
  return {
    ...judge,
    gradeEndless(request) {
      isHasty = true;
      return judge.grade(request).finally(() => (isHasty = false));
    },
  };
}
