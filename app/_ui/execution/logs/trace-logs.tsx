'use client';
/** The logs after one of a trace's events. Draws nothing if its kata has no logs. */
import { useMemo } from 'react';
import { wordsOf } from '#content/find-words.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { momentOf } from '../story/names.ts';
import { sceneOf } from '../story/scene.ts';
import { LogBoxes } from './log-boxes.tsx';

interface TraceLogsProps {
  trace: Trace;
  /** Default: the last. */
  event?: number;
  className: string;
}

export function TraceLogs({ trace, event = Infinity, className }: TraceLogsProps) {
  const logsAfter = useMemo(() => wordsOf(trace).logs?.(sceneOf(trace)), [trace]);
  if (!logsAfter) return null;
  const index = trace.events[event] ? event : trace.events.length - 1;
  return (
    <div className={className}>
      <LogBoxes logs={logsAfter(index)} title={`Logs at ${momentOf(trace, index)}`} />
    </div>
  );
}
