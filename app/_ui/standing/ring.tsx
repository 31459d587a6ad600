/** Draws a standing in the shape of the logo: one node per requirement, with neighbours joined if both are met. */
import { countInWords } from '#content/standing/count-in-words.ts';
import type { Standing } from '#content/standing/standing.ts';
import { type NodeState, nodeStateOf, requirementWord, RequirementNode } from './requirement-state.tsx';
import { layoutRing, ringMeasures } from './ring-layout.ts';

interface RequirementRingProps {
  /** One for each requirement, in order. */
  states: readonly NodeState[];
  label: string;
}

export function StandingRing({
  standing: { requirements, met },
}: {
  standing: Pick<Standing, 'requirements' | 'met'>;
}) {
  const words = requirements.map((one) => `${one.requirement.number}: ${requirementWord(one).toLowerCase()}`);
  const label = `${met} of ${requirements.length} requirements met. ${words.join(', ')}.`;
  return <RequirementRing states={requirements.map(nodeStateOf)} label={label} />;
}

function RequirementRing({ states, label }: RequirementRingProps) {
  const { edge, nodeRadius, strokeWidth } = ringMeasures;
  const { nodes, arcs } = layoutRing(states.length);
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
      {nodes.map(({ x, y }, index) => (
        <RequirementNode
          key={`${x} ${y}`}
          state={states[index]!}
          x={x}
          y={y}
          radius={nodeRadius}
          strokeWidth={strokeWidth}
        />
      ))}
    </svg>
  );
}

/** The ring with every requirement met. */
export const Seal = ({ requirements }: { requirements: readonly unknown[] }) => (
  <RequirementRing
    states={requirements.map(() => 'met')}
    label={`All ${countInWords(requirements)} requirements met`}
  />
);
