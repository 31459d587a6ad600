/** The lanes' names, which stay in view while a diagram scrolls beneath them. Its parent must be an `st-sheet`. */
import type { SpaceTimeLayout } from '../layout/layout.ts';
import { Heads } from './heads.tsx';
import { penOf } from './pen.ts';

export function PinnedHeads({ layout }: { layout: SpaceTimeLayout }) {
  return (
    <svg
      className={`st st-${layout.size} st-heads`}
      viewBox={`0 0 ${layout.width} ${layout.measures.heads}`}
      aria-hidden="true"
    >
      <Heads layout={layout} pen={penOf(layout.direction)} />
    </svg>
  );
}
