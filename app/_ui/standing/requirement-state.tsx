/**
 * A requirement's state as a word and a glyph: full, half, a node within a node, a tick, or empty. The ring uses the
 * same glyphs.
 */
import { isSuccess } from '#content/standing/family-marks.ts';
import type { Evidence, RequirementStanding, RequirementState } from '#content/standing/standing.ts';

/** `solved`: no work counts yet, but the kata is solved, and so must not look untouched. */
export type NodeState = RequirementState | 'solved';

export const nodeStateOf = ({ state, evidence }: RequirementStanding): NodeState =>
  state === 'open' && evidence.some(showsSolved) ? 'solved' : state;

/** Draws the node at `x`, `y`, in the enclosing SVG's units. */
export function RequirementNode({
  state,
  x,
  y,
  radius,
  strokeWidth,
}: {
  state: NodeState;
  x: number;
  y: number;
  radius: number;
  strokeWidth: number;
}) {
  return (
    <>
      <circle className={`node node-${state}`} cx={x} cy={y} r={radius} strokeWidth={strokeWidth} />
      {state === 'partly' && (
        <path className="filled" d={`M${x} ${y + radius}a${radius} ${radius} 0 0 1 0 ${-2 * radius}z`} />
      )}
      {state === 'in-review' && <circle className="filled" cx={x} cy={y} r={radius * 0.42} />}
      {state === 'solved' && (
        <path
          className="solved-tick"
          d={`M${x - radius * 0.45} ${y}l${radius * 0.32} ${radius * 0.34}l${radius * 0.58} ${radius * -0.66}`}
          strokeWidth={strokeWidth}
        />
      )}
    </>
  );
}

export function RequirementGlyph({ state }: { state: NodeState }) {
  return (
    <svg className="standing-ring glyph" viewBox="0 0 14 14" aria-hidden="true">
      <RequirementNode state={state} x={7} y={7} radius={5.25} strokeWidth={1.5} />
    </svg>
  );
}

const tones: Record<NodeState, string> = {
  met: 'text-ai',
  'in-review': 'text-ochre',
  partly: 'font-normal text-ink-2',
  solved: 'font-normal text-ink-2',
  open: 'font-normal text-ink-3',
};

export function RequirementStatus({ standing, className = '' }: { standing: RequirementStanding; className?: string }) {
  const state = nodeStateOf(standing);
  return (
    <span className={`status ${tones[state]} ${className}`}>
      <RequirementGlyph state={state} />
      {requirementWord(standing)}
    </span>
  );
}

/** "Met", "3 of 4", "In review", "Not yet", or "To check" if the writer must check it. */
export function requirementWord({ state, have, need, evidence }: RequirementStanding): string {
  switch (state) {
    case 'met':
      return 'Met';
    case 'in-review':
      return evidence.some(
        (one) =>
          one.kind !== 'attempt' && one.writing?.review.kind === 'waiting' && one.writing.review.for === 'instructor',
      )
        ? 'In review'
        : 'To check';
    case 'partly':
      return `${have} of ${need}`;
    case 'open':
      return evidence.some(showsSolved) ? 'Solved, not yet in time' : 'Not yet';
  }
}

const showsSolved = (one: Evidence): boolean =>
  one.kind !== 'explanation' && isSuccess(one.kind === 'attempt' ? one.submission : one.writing);
