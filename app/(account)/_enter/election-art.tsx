/** Draws the election in election.ts to fill the available space. It is decoration, so screen readers skip it. */
import { Drawing } from '#ui/execution/diagram/svg/drawing.tsx';
import { election } from './election.ts';
import { layoutSpaceTime } from '#ui/execution/diagram/layout/layout.ts';

const width = 620;
const height = 900;

export function ElectionArt() {
  const layout = layoutSpaceTime(election, { size: 'art', width, height });
  return (
    <svg
      className="st st-art absolute inset-0 size-full"
      viewBox={`0 0 ${width} ${height}`}
      preserveAspectRatio="xMidYMin slice"
      aria-hidden="true"
    >
      <Drawing layout={layout} id="election" />
    </svg>
  );
}
