/** Warns, before a save, of the points that it would take away. Pure. */
import { counted } from '#contract/text/counted.ts';
import type { ChoiceRow } from './choice-table.tsx';

type Row = Pick<ChoiceRow, 'ticked' | 'analysedBy'>;

/** `saved` and `shown` hold the same incidents in the same order. Null if no analysis loses its points. */
export function lossWords(saved: readonly Row[], shown: readonly Row[], analysesFromElsewhere: number): string | null {
  const unticked = saved.filter(({ ticked }, index) => ticked && !shown[index]!.ticked);
  if (unticked.length === 0) return null;
  const here = unticked.reduce((sum, { analysedBy }) => sum + analysedBy, 0);
  const elsewhere = saved.every(({ ticked }) => ticked) ? analysesFromElsewhere : 0;
  const lost = [
    here > 0 && `${counted(here, 'analysis', 'analyses')} of the incidents that you unticked`,
    elsewhere > 0 && `${counted(elsewhere, 'analysis', 'analyses')} of other cohorts’ own incidents`,
  ].filter(Boolean);
  return lost.length === 0 ? null : `If you save, learners get no points for ${lost.join(' and ')}.`;
}
