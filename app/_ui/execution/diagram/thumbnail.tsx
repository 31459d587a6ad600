/** A stamp-sized counterexample: lanes, the cone and the rule's line, without labels. */
import type { Trace } from '#contract/verdict/trace.ts';
import { describeTrace } from '../story/describe.ts';
import { layoutSpaceTime } from './layout/layout.ts';
import { Drawing } from './svg/drawing.tsx';

interface ThumbnailProps {
  /** Unique on its page. */
  id: string;
  trace: Trace;
  title: string;
  violatedAt?: number;
  causes?: readonly number[];
}

const width = 168;
const height = 108;

export function SpaceTimeThumbnail({ id, trace, title, violatedAt, causes }: ThumbnailProps) {
  const layout = layoutSpaceTime(trace, { size: 'thumb', width, height, violatedAt, causes });
  return (
    <svg
      className="st st-thumb"
      viewBox={`0 0 ${width} ${height}`}
      width={width}
      height={height}
      role="img"
      aria-labelledby={`${id}-title ${id}-desc`}
    >
      <title id={`${id}-title`}>{title}</title>
      <desc id={`${id}-desc`}>{describeTrace(trace, violatedAt)}</desc>
      <Drawing layout={layout} id={id} />
    </svg>
  );
}
