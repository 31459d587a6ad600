'use client';
/** Run's two jobs: the visible scenario, and then the replay of a failure. A queued replay never delays the next run. */
import { useEffect, useState } from 'react';
import { runStateSchema, type RunState } from '#contract/job/progress.ts';
import { jobAddresses } from '#contract/job/submit.ts';
import type { ReplayChoice } from '#contract/verdict/replay.ts';
import type { Job } from '#ui/job/job.ts';
import type { JobRequest } from '#ui/job/send-job.ts';
import { type JobWiring, useJob } from '#ui/job/use-job.ts';
import { replayTurn } from './replay-turn.ts';
import type { RunHere } from './use-run-here.ts';

const onServer: JobWiring<RunState> = {
  address: jobAddresses.run,
  schema: runStateSchema,
  queued: { kind: 'queued' },
  initial: null,
};

const awaited: Job<RunState> = { followed: null, sending: { kind: 'sending' } };

/** A replay that was sent after its attempt `isOver` would open a new one. */
export function useRuns(here: RunHere, isOver: boolean) {
  const run = useJob({ ...onServer, here });
  const { job: replay, send, sent, settled } = useJob(onServer);
  const [wanted, setWanted] = useState<JobRequest | null>(null);
  const turn = isOver ? 'none' : replayTurn({ wanted, sent, run: run.job, replay });
  useEffect(() => {
    if (turn === 'due' && wanted) void send(wanted);
  }, [turn, wanted, send]);
  // Under a refusal, the answer for earlier code would read as the answer for this code.
  const answer = replay.sending.kind === 'idle' ? replay : { ...replay, followed: null };
  return {
    run: run.job,
    replay: { none: null, waiting: awaited, due: awaited, sent: answer }[turn],
    start(work: JobRequest, choice: ReplayChoice | undefined): void {
      void run.send(work);
      setWanted(choice ? { ...work, replay: choice } : null);
    },
    /** Drops a replay that still waits, and resolves once no request is on its way. */
    settle() {
      if (turn !== 'sent') setWanted(null);
      return Promise.all([run.settled(), settled()]);
    },
  };
}
