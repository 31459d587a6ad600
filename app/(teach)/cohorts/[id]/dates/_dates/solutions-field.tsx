'use client';
/** Whether a cohort's learners need a pass for solutions and levels. */
import { useId } from 'react';
import { Tick } from './tick.tsx';
import type { Edits } from './use-edits.ts';

export function SolutionsField({ edits }: { edits: Edits }) {
  const hint = useId();
  return (
    <div className="col-span-full">
      <Tick name="closedUntilPass" values={edits.values} describedBy={hint} onChange={edits.change}>
        Keep solutions and Break it closed until a pass
      </Tick>
      <p id={hint} className="hint max-w-[80ch]">
        Otherwise learners can play the levels and ask for the solutions at once, even for a locked kata or before an
        exam opens. A running clock or exam always closes both.
      </p>
    </div>
  );
}
