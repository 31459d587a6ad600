/** Draws a standing in the shape of the logo: one node per requirement, with neighbours joined if both are met. */
import { countInWords } from '#content/standing/count-in-words.ts';
import type { RequirementState, Standing } from '#content/standing/standing.ts';
import { requirementWord, RequirementNode } from './requirement-state.tsx';
import { layoutRing, ringSizes, type RingSize } from './ring-layout.ts';

interface RequirementRingProps {
  /** One for each requirement, in order. */
  states: readonly RequirementState[];
  label: string;
  size: RingSize;
}

export function StandingRing({
  standing: { requirements, met },
  size,
}: {
  standing: Pick<Standing, 'requirements' | 'met'>;
  size: RingSize;
}) {
  const words = requirements.map((one) => `${one.requirement.number}: ${requirementWord(one).toLowerCase()}`);
  const label = `${met} of ${requirements.length} requirements met. ${words.join(', ')}.`;
  return <RequirementRing states={requirements.map(({ state }) => state)} label={label} size={size} />;
}

function RequirementRing({ states, label, size }: RequirementRingProps) {
  const edge = ringSizes[size];
  const { nodes, arcs, nodeRadius, strokeWidth } = layoutRing(states.length, size);
  return (
    <svg
      className="standing-ring"
      width={edge}
      height={edge}
      viewBox={`0 0 ${edge} ${edge}`}
      role="img"
      aria-label={label}
    >
      {arcs.map((path, index) => {
        const joined = [index, (index + 1) % arcs.length].every((at) => states[at] === 'met');
        return <path key={path} className={joined ? 'link link-on' : 'link'} d={path} />;
      })}
      {states.map((state, index) => {
        const { at, number } = nodes[index]!;
        return (
          <g key={`${at.x} ${at.y}`}>
            <RequirementNode state={state} x={at.x} y={at.y} radius={nodeRadius} strokeWidth={strokeWidth} />
            {size === 'large' && (
              <text x={number.x} y={number.y}>
                {index + 1}
              </text>
            )}
          </g>
        );
      })}
    </svg>
  );
}

/** The ring with every requirement met. */
export const Seal = ({ requirements }: { requirements: readonly unknown[] }) => (
  <RequirementRing
    states={requirements.map(() => 'met')}
    label={`All ${countInWords(requirements)} requirements met`}
    size="small"
  />
);
