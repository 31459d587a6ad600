/** Whose points change, in which assignment, from what to what. A long list folds its names away. */
import type { ChangeGroup } from '#contract/teaching/point-changes.ts';
import { counted } from '#contract/text/counted.ts';
import { Fold } from '../controls/fold.tsx';

const unfoldedNamesMax = 24;

/** Takes the answer of `nameChanges`. */
export function PointChanges({ groups }: { groups: readonly ChangeGroup[] }) {
  const losses = groups.filter(({ from, to }) => to < from);
  const gains = groups.filter(({ from, to }) => to > from);
  return (
    <>
      <ChangeGroups groups={losses} verb="lose" className="text-shu" />
      <ChangeGroups groups={gains} verb="gain" />
    </>
  );
}

interface ChangeGroupsProps {
  groups: readonly ChangeGroup[];
  verb: 'lose' | 'gain';
  /** For the heading. */
  className?: string;
}

function ChangeGroups({ groups, verb, className = '' }: ChangeGroupsProps) {
  const ids = groups.flatMap(({ learners }) => learners.map(({ id }) => id));
  if (ids.length === 0) return null;
  return (
    <section className="mt-4 text-ink">
      <h3 className={`side-head text-14 ${className}`}>
        {counted(new Set(ids).size, `learner ${verb}s points`, `learners ${verb} points`)}
      </h3>
      {groups.map(({ title, from, to, learners }) => (
        <Fold
          key={`${title} ${from} ${to}`}
          title={`${title}: from\u00a0${from}\u00a0to\u00a0${to}`}
          aside={counted(learners.length, 'learner')}
          open={ids.length <= unfoldedNamesMax}
        >
          <ul className="grid grid-cols-2 gap-x-4 pl-5.5 text-13 wrap-anywhere text-ink-2 wide:grid-cols-3">
            {learners.map(({ id, name, left }) => (
              <li key={id}>
                <bdi>{name}</bdi>
                {left && <span className="text-ink-3"> (left)</span>}
              </li>
            ))}
          </ul>
        </Fold>
      ))}
    </section>
  );
}
