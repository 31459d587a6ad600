/** The record of driving `Process`, alongside the true clocks. */
import type { Trace } from '#contract/verdict/trace.ts';
import { type HappensBefore, happensBefore } from '#grader/check/happens-before.ts';
import { drawRecording, type Recording } from '../../world/recording.ts';
import { ledgerFrom } from './clocked.ts';

export interface Driven extends Recording {
  truth: HappensBefore;
}

export const withTruth = (recording: Recording): Driven => ({
  ...recording,
  truth: happensBefore(recording.processes, recording.events),
});

export const drawDriven = (execution: Driven): Trace => drawRecording(execution, ledgerFrom(execution.truth));
