/** The judge at a glance: four numbers, and the verdicts of the last hour. */
import type { Figures } from '#server/summaries/installation/figures.ts';
import { spanParts } from './figure-words.ts';
import { Fact, Section } from './section.tsx';

export function JudgeNow({ figures: { queue, workers, verdicts } }: { figures: Figures }) {
  const [wait, unit] = spanParts(queue.oldestWaitSeconds);
  const ready = workers.filter(({ warm }) => warm).length;
  return (
    <Section title="Judge">
      <dl className="installation-now">
        <Fact name="Waiting">{queue.waiting.submissions + queue.waiting.runs}</Fact>
        <Fact name="Oldest wait">
          {wait} <span className="unit">{unit}</span>
        </Fact>
        <Fact name="Workers">
          {ready} {ready < workers.length && <span className="unit">of {workers.length}</span>}
        </Fact>
        <Fact name="Verdicts a minute">{verdicts.perMinute.at(-1)}</Fact>
      </dl>
      <VerdictChart perMinute={verdicts.perMinute} />
    </Section>
  );
}

const baseline = 62;
const tallest = 48;

/** Placed in percent, so that it fills any width and its text keeps its size. */
function VerdictChart({ perMinute }: { perMinute: number[] }) {
  const most = Math.max(...perMinute);
  const step = 100 / perMinute.length;
  const peak = perMinute.lastIndexOf(most);
  const label = `Verdicts a minute over the last hour: at most ${most}, now ${perMinute.at(-1)}`;
  return (
    <svg className="chart mt-2 w-full overflow-visible" height={84} role="img" aria-label={label}>
      <line className="axis" x1={0} x2="100%" y1={baseline + 0.5} y2={baseline + 0.5} />
      {perMinute.map((count, minute) => {
        const height = Math.max(1, (count / Math.max(most, 1)) * tallest);
        const fill = minute === perMinute.length - 1 ? 'fill-ai-fill' : 'fill-follower';
        const place = { x: `${(minute + 0.2) * step}%`, width: `${step * 0.6}%`, y: baseline - height, height };
        return count > 0 && <rect key={minute} className={fill} {...place} />;
      })}
      {most > 0 && (
        <text x={`${(peak + 0.5) * step}%`} y={10} textAnchor="middle">
          {most}
        </text>
      )}
      <text y={79}>an hour ago</text>
      <text x="100%" y={79} textAnchor="end">
        now
      </text>
    </svg>
  );
}
