'use client';
/** A run's report: the trace that the learner's code produced, drawn and listed, but not checked against any rule. */
import { Play } from 'lucide-react';
import { useMemo } from 'react';
import { ofKata, wordsOf } from '#content/find-words.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { RunReport } from '#contract/verdict/run-report.ts';
import { shownOutcome } from '#contract/verdict/shown-outcome.ts';
import { isUnfinished } from '#contract/verdict/stages.ts';
import { RunTrace } from '../execution/inline/run-trace.tsx';
import { sceneOf } from '../execution/story/scene.ts';
import { withoutIdleTimers } from '../execution/story/trim.ts';
import { outcomes, Status } from '../signs/status.tsx';
import { WithCode } from '../text/with-code.tsx';
import { LocalTime } from '../time/local-time.tsx';
import { EndingView, type LineLinks } from './ending-view.tsx';
import { Remarks } from './remarks.tsx';
import { StageRow } from './stage-row.tsx';
import { headingOf, seconds, stagesOf, summariseUnfinished } from './words.ts';

export interface RunViewProps extends LineLinks {
  report: RunReport;
  createdAt: number;
  edited: number;
}

export function RunView({ report, createdAt, edited, ...links }: RunViewProps) {
  const shown = shownOutcome(report);
  const { tone, glyph } = shown === 'ran' ? ({ tone: 'met', glyph: Play } as const) : outcomes[shown];
  return (
    <div data-run={report.kind}>
      <div className="verdict-head">
        <h2>
          <Status tone={tone} glyph={glyph}>
            {headingOf(report)}
          </Status>
        </h2>
        <p className="text-12 text-ink-3">
          in {seconds(report.elapsedMs)} at <LocalTime ms={createdAt} />
          {edited > 0 && `; ${counted(edited, 'line')} edited since`}
        </p>
      </div>
      <StageRow stages={stagesOf(report)} />
      {report.kind === 'ran' ? (
        <Ran report={report} {...links} />
      ) : isUnfinished(report) ? (
        <p className="explain mt-3">
          There is nothing to run yet. <WithCode>{summariseUnfinished(report)}</WithCode>
        </p>
      ) : (
        <EndingView ending={report} {...links} />
      )}
      <ConsoleOutput output={report.console} />
    </div>
  );
}

function Ran({ report, ...links }: { report: Extract<RunReport, { kind: 'ran' }> } & LineLinks) {
  const { pairs, complaints } = report;
  const { trace, idle } = useMemo(() => withoutIdleTimers(ofKata(report.kata, report).trace), [report]);
  const { laneNoun, summary } = wordsOf(trace);
  const achieved = useMemo(() => summary(sceneOf(trace)), [summary, trace]);
  return (
    <>
      <p className="explain mt-2">
        {counted(report.trace.events.length, 'event')} on {counted(trace.nodes, laneNoun.toLowerCase())}.{' '}
        {achieved && `${achieved} `}A run isn’t judged or recorded.
      </p>
      {complaints.length > 0 && (
        <ul className="note note-shu mt-3 flex-col gap-1" aria-label="Contract mismatches">
          {complaints.map((complaint, index) => (
            <li key={index}>{visibleText(complaint)}</li>
          ))}
        </ul>
      )}
      <Remarks remarks={report.remarks} {...links} />
      {trace.events.length > 0 && (
        <RunTrace
          trace={trace}
          pairs={pairs}
          heading={`Events${idle > 0 ? `, excluding ${counted(idle, 'timer')} that changed nothing` : ''}`}
        />
      )}
    </>
  );
}

/** What the submission printed, as plain text. */
function ConsoleOutput({ output }: { output: string }) {
  if (output === '') return null;
  return (
    <>
      <h3 className="quiet-h">Console</h3>
      <pre className="console" tabIndex={0} role="region" aria-label="Console" translate="no">
        {visibleText(output)}
      </pre>
    </>
  );
}
