'use client';
/** A run's report: what happened in the visible scenario, and its picture. */
import { type ReactNode, useMemo, useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { RunReport } from '#contract/verdict/run-report.ts';
import { shownOutcome, stagesOf } from '#contract/verdict/shown-outcome.ts';
import { isUnfinished } from '#contract/verdict/stages.ts';
import { ConcurrentPairs, type Pair } from '../execution/inline/concurrent-pairs.tsx';
import { InlineExecution, useTrimming } from '../execution/inline/counterexample.tsx';
import { CitedSentence } from '../execution/story/cited-sentence.tsx';
import { shownOf } from '../execution/story/execution.ts';
import { outcomes, runSigns, Status } from '../signs/status.tsx';
import { AuthorText, WithCode } from '../text/with-code.tsx';
import { LocalTime } from '../time/local-time.tsx';
import { BudgetTable } from './budget/budget-table.tsx';
import { EndingView, type LineLinks } from './ending-view.tsx';
import { Remarks } from './remarks.tsx';
import { summaryOf } from './run-execution.ts';
import { StageRow } from './stage-row.tsx';
import { headingOf, summariseUnfinished } from './words.ts';

export interface RunViewProps extends LineLinks {
  report: RunReport;
  createdAt: number;
  edited: number;
  /** Whether steps are still to be written. A run knows nothing of them, so it then calls nothing wrong. */
  inLesson?: boolean;
  /** The button that opens the viewer. */
  stepThrough?: ReactNode;
}

function headOf(report: RunReport) {
  if (report.kind !== 'ran') return { ...outcomes[shownOutcome(report)], word: headingOf(report) };
  const { outcome, headline } = summaryOf(report);
  return { ...runSigns[outcome], word: headline };
}

export function RunView({ report, createdAt, edited, inLesson, stepThrough, ...links }: RunViewProps) {
  if (inLesson && isUnfinished(report))
    return (
      <div data-run={report.kind}>
        <p className="explain">A run needs more steps than you have written so far. Submit to check this one.</p>
        <ConsoleOutput output={report.console} />
      </div>
    );
  const { tone, glyph, word } = headOf(report);
  const stages = stagesOf(report);
  const isEarly = inLesson && report.kind === 'ran' && summaryOf(report).outcome !== 'fine';
  return (
    <div data-run={report.kind} data-unwritten={isEarly || undefined}>
      <div className="verdict-head">
        <h2>
          <Status tone={tone} glyph={glyph}>
            <AuthorText>{word}</AuthorText>
          </Status>
        </h2>
        <p className="text-12 text-ink-3">
          a run, not a verdict, at <LocalTime ms={createdAt} />
          {edited > 0 && `; ${counted(edited, 'line')} edited since`}
        </p>
      </div>
      {isEarly && (
        <p className="mt-1 text-13 text-ink-2">Run tries the whole task, so a later step may deal with this.</p>
      )}
      {/* A row of stages that are all started would look like a row that holds. */}
      {!inLesson && stages.some(({ outcome }) => outcome === 'not-started') && <StageRow stages={stages} />}
      {report.kind === 'ran' ? (
        <Ran report={report} stepThrough={stepThrough} {...links} />
      ) : isUnfinished(report) ? (
        <p className="explain mt-3">
          There is nothing to run yet. <WithCode>{summariseUnfinished(report)}</WithCode>
        </p>
      ) : (
        <EndingView ending={report} {...links} />
      )}
      {report.kind === 'crashed' && <Remarks remarks={report.remarks} {...links} />}
      <ConsoleOutput output={report.console} />
    </div>
  );
}

type RanProps = LineLinks & Pick<RunViewProps, 'stepThrough'> & { report: Extract<RunReport, { kind: 'ran' }> };

function Ran({ report, stepThrough, ...links }: RanProps) {
  const { kata, pairs, complaints } = report;
  const shown = useMemo(() => shownOf({ kind: 'run', trace: report.trace, summary: summaryOf(report) }), [report]);
  const trimming = useTrimming(kata, shown);
  const [active, setActive] = useState<number | null>(null);
  const [pair, setPair] = useState<Pair | null>(null);
  return (
    <>
      <p className="explain mt-2">
        <CitedSentence message={summaryOf(report).message} told={trimming.told} onActive={setActive} />
      </p>
      {complaints.length > 0 && (
        <ul className="note note-shu mt-3 flex-col gap-1" aria-label="Contract mismatches">
          {complaints.map((complaint, index) => (
            <li key={index}>{visibleText(complaint)}</li>
          ))}
        </ul>
      )}
      <Remarks remarks={report.remarks} {...links} />
      <BudgetTable budgets={report.budgets} />
      {report.budgets && <h3 className="quiet-h">A small execution, which is not one of the scenes</h3>}
      <InlineExecution
        name="Your run"
        counterexample={shown}
        trimming={trimming}
        held={pair?.[0]}
        active={pair?.[1] ?? active}
        setActive={setActive}
        fits
        legend
      >
        {stepThrough}
      </InlineExecution>
      {pairs && <ConcurrentPairs trace={trimming.told.trace} pairs={pairs} onPoint={setPair} />}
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
