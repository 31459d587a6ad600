'use client';
/** The line above a diagram: its scene's title, and for a large cluster the choice of the nodes to show. */
import { ChevronDown } from 'lucide-react';
import { memo, useMemo, useState } from 'react';
import type { Unfolded } from '#content/words/columns.ts';
import { keyLanes } from '#content/words/key-lanes.ts';
import { lanesOf } from '#content/words/lanes.ts';
import { groupName, sceneTitle } from '#content/words/setting.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import type { Shown } from '../story/execution.ts';
import { namesOf } from '../story/names.ts';

interface LaneChoice {
  unfolded: Unfolded;
  /** Undefined returns to the key lanes. */
  choose: (lanes: Unfolded) => void;
}

/** The key lanes, until the reader chooses others for this trace. */
export function useLaneChoice({ trace, causes, violatedAt, atFault, mentioned }: Shown): LaneChoice {
  const key = useMemo(
    () => keyLanes({ trace, causes, violatedAt, atFault, mentioned }),
    [trace, causes, violatedAt, atFault, mentioned],
  );
  const [chosen, setChosen] = useState<{ trace: Trace; lanes: Unfolded }>();
  const unfolded = (chosen?.trace === trace && chosen.lanes) || key;
  return useMemo(() => ({ unfolded, choose: (lanes) => setChosen({ trace, lanes }) }), [trace, unfolded]);
}

export const DiagramBar = memo(function DiagramBar({ trace, unfolded, choose }: LaneChoice & { trace: Trace }) {
  const title = sceneTitle(trace);
  if (title === '' && !unfolded) return null;
  return (
    <div className="st-bar">
      <p title={title || undefined}>
        {title && (
          <>
            <b>Scene:</b> <bdi>{title}</bdi>
          </>
        )}
      </p>
      {unfolded && <NodeMenu trace={trace} unfolded={unfolded} choose={choose} />}
    </div>
  );
});

function NodeMenu({ trace, unfolded, choose }: LaneChoice & { trace: Trace; unfolded: ReadonlySet<number> }) {
  const names = namesOf(trace);
  const lanes = lanesOf(trace).toSorted((one, other) => names.id(one) - names.id(other));
  const count = unfolded.size === trace.nodes ? `All ${trace.nodes} nodes` : `${unfolded.size} of ${trace.nodes} nodes`;
  const toggle = (lane: number) => choose(new Set(lanes.filter((one) => unfolded.has(one) !== (one === lane))));
  return (
    <Disclosure
      label={`${count} shown`}
      look="st-choice"
      width="w-72"
      button={
        <>
          {count} <ChevronDown {...smallIcon} />
        </>
      }
    >
      <div className="grid grid-cols-2 gap-1">
        <button type="button" className="st-choice" onClick={() => choose(undefined)}>
          Show key nodes
        </button>
        <button type="button" className="st-choice" onClick={() => choose(new Set(lanes))}>
          Show all nodes
        </button>
      </div>
      {[...Map.groupBy(lanes, (lane) => groupName(trace, lane))].map(([group, members]) => (
        <fieldset key={group} className="mt-2 min-w-0" data-stays>
          <legend className="mb-1 max-w-full truncate text-ink-3">{group || 'Nodes with their own lane'}</legend>
          <div className="grid grid-cols-7 gap-1">
            {members.map((lane) => (
              <button
                key={lane}
                type="button"
                className="st-choice px-0"
                aria-label={names.head(lane)}
                aria-pressed={unfolded.has(lane)}
                onClick={() => toggle(lane)}
              >
                {names.short(lane)}
              </button>
            ))}
          </div>
        </fieldset>
      ))}
    </Disclosure>
  );
}
