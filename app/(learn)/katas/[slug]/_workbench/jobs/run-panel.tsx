'use client';
/** The Run tab: the replay of the last failure, if there is one, above the visible scenario. */
import type { RunState } from '#contract/job/progress.ts';
import type { Job } from '#ui/job/job.ts';
import { ReplayView } from '#ui/verdict/replay-view.tsx';
import { RunView } from '#ui/verdict/run-view.tsx';
import { StepThroughRun } from '#ui/verdict/step-through.tsx';
import { JobView, type LinksOf } from './job-view.tsx';

/** Each opens the viewer, and is absent if there is nothing to step through. */
export interface RunOpeners {
  run?: () => void;
  replay?: () => void;
}

interface RunPanelProps {
  run: Job<RunState>;
  replay: Job<RunState> | null;
  openers: RunOpeners;
  /** Whether steps are still to be written. */
  inLesson: boolean;
  linksOf: LinksOf;
  onAgain(): void;
}

const caption = 'mb-1 text-12 text-ink-2';

export function RunPanel({ run, replay, openers, inLesson, ...shared }: RunPanelProps) {
  return (
    <>
      {replay && (
        <>
          <p className={caption}>The verdict’s counterexample, on this code</p>
          <JobView
            {...shared}
            job={replay}
            first="playing"
            render={({ state }, links) =>
              state.kind === 'done' &&
              state.report.kind !== 'ran' && (
                <ReplayView
                  report={state.report}
                  inLesson={inLesson}
                  stepThrough={openers.replay && <StepThroughRun first onClick={openers.replay} />}
                  {...links}
                />
              )
            }
          />
          <p className={`${caption} mt-8`}>The usual run</p>
        </>
      )}
      <JobView
        {...shared}
        job={run}
        first="playing"
        empty="Run plays one small execution and says what happened. After a failure, it also replays the counterexample. A run isn’t judged or kept."
        render={({ state, subject }, links) =>
          state.kind === 'done' &&
          state.report.kind !== 'replayed' &&
          state.report.kind !== 'unplayable' && (
            <RunView
              report={state.report}
              createdAt={subject.createdAt}
              inLesson={inLesson}
              stepThrough={openers.run && <StepThroughRun first={!openers.replay} onClick={openers.run} />}
              {...links}
            />
          )
        }
      />
    </>
  );
}
