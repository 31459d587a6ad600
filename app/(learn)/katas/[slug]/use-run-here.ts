'use client';
/** Decides which of the workbench's runs play in this browser, and keeps a worker ready for them. */
import { useEffect, useRef } from 'react';
import { languageRecords } from '../../../../contract/languages.ts';
import type { RunState } from '../../../../contract/progress.ts';
import { savesData } from '../../../_ui/editor/fetch-ahead.ts';
import { openRuns, type Runs } from '../../../_ui/runner/runs.ts';
import type { JobRequest } from '../../../_ui/verdict/send-job.ts';
import type { Solution } from './use-solution.ts';

/** Null if the server must run it. */
export type RunHere = (request: JobRequest) => Promise<RunState | null>;

export function useRunHere(kata: string, part: string | undefined, { mounted, language, draft }: Solution): RunHere {
  const runs = useRef<Runs | null>(null);
  // Not before the editor is there, so that the two never compete for the network.
  const isWanted = mounted !== null && languageRecords[language].engine.kind === 'javascript';
  useEffect(() => {
    if (isWanted && !savesData()) runs.current = openRuns(kata, part);
    return () => {
      runs.current?.close();
      runs.current = null;
    };
  }, [kata, part, isWanted]);

  return async (request) => {
    // A worker has no memory limit, so a program could crash the tab. The browser's copy of the draft survives that.
    if (!isWanted || request.replay || !draft.keeper?.current().inBrowser) return null;
    const report = await (runs.current ??= openRuns(kata, part)).play(request);
    return report && { kind: 'done', report };
  };
}
