/** Regrades an own kata in two steps: the newest version judges earlier failures, and the instructor applies the gains. */
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import { readRegradeState, type RegradeState } from '#server/cohorts/kata/manage.ts';
import type { ManagedKata } from '#server/cohorts/kata/select-managed.ts';
import { PointChanges } from '#ui/grade/point-changes.tsx';
import { ReportLines } from './check-report.tsx';
import { RegradeButton } from './regrade-button.tsx';
import { TaskProgress } from './task-progress.tsx';

/** It renders nothing unless there is something to regrade, or a regrade to report on. */
export async function Regrade({ kata }: { kata: ManagedKata }) {
  const { regrade, check, slug, cohort } = kata;
  // The version that is being checked is about to change what there is to regrade.
  if (check && check.state !== 'done') return null;
  const state = regrade && regrade.state !== 'done' ? null : await readRegradeState(kata);
  const gains = state ? gainsOf(state) : '';
  if (!regrade && !gains && !state?.left) return null;
  return (
    <section className="mt-8">
      <h2 className="side-head">Regrade</h2>
      <p role="status" className="mt-3 text-13 text-ink-2">
        {state ? summaryOf(state, gains) : 'The newest version is judging earlier work. No verdict changes yet.'}
      </p>
      {regrade && <TaskProgress task={regrade} />}
      {regrade && <ReportLines lines={regrade.lines} />}
      {state && <PointChanges groups={state.moved} />}
      <RegradeButton named={{ cohort: cohort.id, kata: slug }} step={gains ? 'apply' : state?.left ? 'start' : null} />
    </section>
  );
}

const gainsOf = ({ counts: { pass, stages, settled } }: RegradeState): string =>
  withAnd(
    [
      pass > 0 && `${counted(pass, 'submission')} would pass`,
      stages > 0 && `${counted(stages, 'submission')} would earn more stages`,
      settled > 0 && `${counted(settled, 'internal error')} would become a verdict`,
    ].filter((part) => part !== false),
  );

function summaryOf({ left, unjudged, moved, adjusted }: RegradeState, gains: string): string {
  const sentences = gains
    ? [
        `If you apply the results, ${gains}.`,
        moved.length === 0 && 'Nobody’s points would change.',
        adjusted > 0 &&
          `${counted(adjusted, 'adjusted grade')} would stay as you set ${adjusted === 1 ? 'it' : 'them'}.`,
      ]
    : [
        left === 0
          ? 'No further verdict would change.'
          : `${counted(left, 'submission')} failed under an earlier version of the kata or the site, or got an internal error. A regrade never lowers points, and you see its results before they apply.`,
      ];
  const failed = unjudged > 0 && `The last regrade couldn’t judge ${counted(unjudged, 'submission')}.`;
  return [...sentences, failed].filter(Boolean).join(' ');
}
