/** Plays a kata's visible scenario in this browser. Client only. */
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { worldFile } from '#contract/judge/runner.ts';
import type { Language } from '#contract/language/languages.ts';
import { type RunReport, runReportSchema } from '#contract/verdict/run-report.ts';
import { openRunner } from './runner.ts';

export interface Runs {
  /** Null if the server must run it. Never rejects. */
  play(program: { language: Language; source: string }): Promise<RunReport | null>;
  close(): void;
}

/**
 * For the worker's start, and again for the run. Only the judge can tell an endless loop from a slow computer or a
 * lack of memory, and it names the function that never returned.
 */
const timeoutMs = 3_000;

/** Starts the worker at once. */
export function openRuns(kata: string, part?: string, waitMs = timeoutMs): Runs {
  const runner = openRunner(worldFile(kata, part), 'run');
  return {
    async play({ language, source }) {
      if (new TextEncoder().encode(source).length > sourceLimitBytes) return null;
      const late = new Promise<false>((resolve) => setTimeout(resolve, waitMs, false));
      if (!runner.isIdle() && !(await Promise.race([runner.ready(), late]))) return null;
      const reply = await runner.ask({ kind: 'run', kata, language, source }, waitMs);
      return reply.kind === 'answered' ? (runReportSchema.safeParse(reply.value).data ?? null) : null;
    },
    close: runner.close,
  };
}
