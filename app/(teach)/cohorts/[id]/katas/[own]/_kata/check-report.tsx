/** The report on an own kata's latest upload, as `kata check` prints it. Its lines may quote the author. */
import { CircleCheck, Info } from 'lucide-react';
import type { ReactNode } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { ReportLine } from '#contract/folder/task.ts';
import type { Task } from '#server/cohorts/kata/select-managed.ts';
import { DiamondX } from '#ui/signs/diamond-x.ts';
import { Status, type StatusProps } from '#ui/signs/status.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { TaskProgress } from '#app/(teach)/cohorts/_katas/task-progress.tsx';

const marks: Record<ReportLine['mark'], StatusProps> = {
  good: { tone: 'held', glyph: CircleCheck, children: 'Good:' },
  bad: { tone: 'broken', glyph: DiamondX, children: 'Problem:' },
  note: { tone: 'caution', glyph: Info, children: 'Note:' },
};

interface CheckReportProps {
  check: Task;
  /** The kata's newest. */
  version: number | null;
  /** Stands above the lines. */
  children: ReactNode;
}

export function CheckReport({ check, version, children }: CheckReportProps) {
  const advice =
    check.outcome === 'unfit'
      ? 'Mend the problems above, and upload the kata again.'
      : check.outcome === 'judge-failed' && 'This is our fault, and not the kata’s. Upload it again.';
  return (
    <section className="mt-8">
      <h2 className="side-head">Check</h2>
      <TaskProgress task={check} />
      {children}
      <ReportLines lines={check.lines} />
      {advice && (
        <p className="mt-3 text-13 font-medium">
          {advice} {version !== null && `Version ${version} stays in use.`}
        </p>
      )}
    </section>
  );
}

const ReportLines = ({ lines }: { lines: readonly ReportLine[] }) =>
  lines.length > 0 && (
    <ul className="mt-3 grid gap-2 text-13">
      {lines.map(({ mark, text, details, repeat }, index) => (
        <li key={index} className="flex items-start gap-2">
          <Status small wordHidden className="mt-0.5 flex-none" {...marks[mark]} />
          <div className="min-w-0 whitespace-pre-wrap wrap-anywhere">
            <p>{visibleText(text)}</p>
            {details.map((detail, place) => (
              <p key={place} className="text-ink-2">
                <WithCode>{visibleText(detail)}</WithCode>
              </p>
            ))}
            {repeat && (
              <p className="text-ink-2">
                To repeat, run <code translate="no">grade</code> on{' '}
                <code translate="no">{visibleText(repeat.file)}</code> with{' '}
                <code translate="no">--seed {repeat.seed}</code>.
              </p>
            )}
          </div>
        </li>
      ))}
    </ul>
  );
