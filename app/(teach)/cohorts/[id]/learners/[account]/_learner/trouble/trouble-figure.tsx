'use client';
/** A counterexample up to the violation: the diagram, and beside it the message and its details. */
import { useMemo, useState, type ReactNode } from 'react';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import { SpaceTime } from '#ui/execution/diagram/space-time.tsx';
import { CitedSentence } from '#ui/execution/story/cited-sentence.tsx';
import { upToTheBreak } from '#ui/execution/story/trim.ts';

interface TroubleFigureProps {
  /** Null if no rule was broken. */
  message: string | null;
  counterexample: Counterexample;
  name: string;
  /** The broken rule's id. Absent if the code threw. */
  rule?: string;
  children: ReactNode;
}

export function TroubleFigure({ message, counterexample, name, rule, children }: TroubleFigureProps) {
  const [active, setActive] = useState<number | null>(null);
  const told = useMemo(() => upToTheBreak(counterexample), [counterexample]);
  const { trace, causes, violatedAt, arrivesLater } = told;
  return (
    <>
      {trace.events.length > 0 && (
        <figure className="min-w-0">
          <SpaceTime
            title={name}
            trace={trace}
            causes={causes}
            violatedAt={violatedAt}
            rule={rule}
            arrivesLater={arrivesLater}
            active={active}
            onActive={setActive}
            list={false}
          />
        </figure>
      )}
      <div className="min-w-0">
        {message && (
          <p className="explain">
            <CitedSentence message={message} told={told} onActive={setActive} />
          </p>
        )}
        {children}
      </div>
    </>
  );
}
