/** A cost over time, against its limit. Placed in percent, so that it fills any width and its text keeps its size. */
import { crossingWords, figure, measureWords, sceneTime } from '#content/words/cost.ts';
import type { BudgetReport } from '#contract/verdict/budget.ts';

/** In pixels. */
const top = 7;
const baseline = 92;
const labelHeight = 14;

export function BudgetChart({ budget }: { budget: BudgetReport }) {
  const { overTime, used, max } = budget;
  const fromMs = overTime[0]?.at ?? 0;
  const toMs = overTime.at(-1)?.at ?? 0;
  const highest = Math.max(used, ...overTime.map((point) => point.used)) || 1;
  const y = (amount: number): number => baseline - Math.min(1, amount / highest) * (baseline - top);
  const x = (at: number): number => ((at - fromMs) / (toMs - fromMs || 1)) * 100;
  const points = overTime.map((point) => `${x(point.at).toFixed(1)},${y(point.used).toFixed(1)}`).join(' ');
  const usedLabel = figure(used);
  const limitLabel = `limit ${figure(max)}`;
  const label = `${measureWords(budget)}, from ${sceneTime(fromMs)} to ${sceneTime(toMs)}: ${usedLabel}, with a limit of ${figure(max)}.`;
  return (
    <div className="budget-chart" style={{ paddingRight: `${Math.max(usedLabel.length, limitLabel.length) + 0.5}ch` }}>
      <svg className="chart" height={baseline + 18} role="img" aria-label={`${label} ${crossingWords(budget)}`}>
        <rect className="budget-excess" y={top} width="100%" height={y(max) - top} />
        <line className="axis" x2="100%" y1={baseline + 0.5} y2={baseline + 0.5} />
        <line className="budget-limit" x2="100%" y1={y(max)} y2={y(max)} />
        <svg viewBox={`0 0 100 ${baseline}`} height={baseline} preserveAspectRatio="none">
          <polyline points={points} />
        </svg>
        <text className="budget-used" x="100%" dx={6} y={y(used) + 4}>
          {usedLabel}
        </text>
        <text x="100%" dx={6} y={Math.max(y(max), y(used) + labelHeight) + 4}>
          {limitLabel}
        </text>
        <text y={baseline + 15}>{sceneTime(fromMs)}</text>
        <text x="100%" y={baseline + 15} textAnchor="end">
          {sceneTime(toMs)}
        </text>
      </svg>
    </div>
  );
}
