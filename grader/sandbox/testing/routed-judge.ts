/** A judge that reports which route each submission took, for tests of the warm isolate. */
import type { GradeRequest } from '#contract/judge/request.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { JudgeOptions } from '#grader/judge.ts';
import { type Exchange, openSandboxProcess, type SandboxProcess } from '../processes/sandbox-process.ts';
import { judgeWith } from './shared-judge.ts';

interface Routed {
  /** Without its duration, so that two can be compared. */
  verdict: Verdict;
  /**
   * `shared` and `per-node`: a warm isolate decided. `void`: it tried. `ineligible`: only a fresh one ran the
   * submission.
   */
  route: 'shared' | 'per-node' | 'void' | 'ineligible';
  /** Its place in the warm isolate that decided, from 1. */
  nth?: number;
}

export interface RoutedJudge {
  grade(request: GradeRequest): Promise<Routed>;
  close(): Promise<void>;
}

/** One process, one submission at a time. */
export function routedJudge(options: Partial<JudgeOptions> = {}): RoutedJudge {
  const tries: Exchange[] = [];
  const openProcess = async (): Promise<SandboxProcess> => {
    const process = await openSandboxProcess();
    return {
      ...process,
      async exchange(request, ...rest) {
        const exchanged = await process.exchange(request, ...rest);
        if (request.kind === 'judge-warm') tries.push(exchanged);
        return exchanged;
      },
    };
  };
  const judge = judgeWith({ openProcess, ...options });
  return {
    grade: async (request) => ({ verdict: { ...(await judge.grade(request)), elapsedMs: 0 }, ...routeOf(tries.pop()) }),
    close: () => judge.close(),
  };
}

function routeOf(tried: Exchange | undefined): Omit<Routed, 'verdict'> {
  if (!tried) return { route: 'ineligible' };
  const reply = tried.kind === 'replied' && !tried.swollen ? tried.reply : undefined;
  if (reply?.kind === 'judged-warm') return { route: reply.shared ? 'shared' : 'per-node', nth: reply.nth };
  return { route: reply?.kind === 'declined' ? reply.reason : 'void' };
}
