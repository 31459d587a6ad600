/** Charts the tries needed to fix a rule: a dot per learner, and the median. The label says the same in words. */
import { layoutTries, type LearnerDot, triesChart, triesInWords } from './tries-layout.ts';

export function TriesChart({ learners, median }: { learners: readonly LearnerDot[]; median: number | null }) {
  const { dots, columns, radius, medianX } = layoutTries(learners, median);
  const { width, height, top, floor } = triesChart;
  return (
    <>
      <svg
        className="chart mt-2 w-full"
        viewBox={`0 0 ${width} ${height}`}
        role="img"
        aria-label={triesInWords(learners)}
      >
        {columns.map(({ x, text }, index) => (
          <g key={x}>
            <path className="axis" d={`M${x} ${top}V${floor}`} />
            <text x={x} y={floor + 16} textAnchor="middle">
              {index === 0 ? `${text} try` : text}
            </text>
          </g>
        ))}
        {medianX !== null && <path className="median" d={`M${medianX} ${top}V${floor}`} />}
        {dots.map(({ x, y, mended }) => (
          <circle key={`${x} ${y}`} className={mended ? 'pass' : 'miss'} cx={x} cy={y} r={radius} />
        ))}
      </svg>
      <p className="flex flex-wrap gap-x-4 text-12 text-ink-3">
        <Key name="pass">fixed</Key>
        <Key name="miss">not fixed</Key>
        {median !== null && <span>line: median</span>}
      </p>
    </>
  );
}

const Key = ({ name, children }: { name: 'pass' | 'miss'; children: string }) => (
  <span className="inline-flex items-center gap-1.5">
    <svg className="chart" width="12" height="12" viewBox="0 0 12 12" aria-hidden="true">
      <circle className={name} cx="6" cy="6" r="4.5" />
    </svg>
    {children}
  </span>
);
