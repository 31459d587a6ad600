'use client';
/**
 * One violation: its sentence with numbered causes, the shortest execution that breaks the rule, and the states that
 * the submission reported.
 */
import { useMemo, useState } from 'react';
import { ofKata, wordsOf } from '../../../content/words/lookup.ts';
import { counted } from '../../../contract/text/counted.ts';
import type { Counterexample, Violation } from '../../../contract/verdict.ts';
import { SpaceTime } from '../space-time/space-time.tsx';
import { sceneOf } from '../story/scene.ts';
import { StepThrough } from '../viewer/step-through.tsx';
import { CitedSentence } from './cited-sentence.tsx';
import { type LineLinks, Place } from './ending-view.tsx';
import { EventTable } from './event-table.tsx';
import { type Told, upToTheBreak } from './up-to.ts';
import { leftOut } from './words.ts';

interface ViolationViewProps extends LineLinks {
  violation: Violation;
  /** The submission's id. */
  submission: string;
  /** The kata's slug. */
  kata: string;
  /** Whether this is the worst violation. */
  first?: boolean;
}

export function ViolationView({ violation, submission, kata, first = false, ...links }: ViolationViewProps) {
  const { invariant, bonus, message, line, counterexample } = violation;
  const [active, setActive] = useState<number | null>(null);
  const telling = useTelling(kata, counterexample);
  return (
    <article>
      <h3 className={`invariant text-14 ${bonus ? 'text-ink-2' : 'text-shu'}`} translate="no">
        {invariant}
      </h3>
      <p className="explain mt-2">
        <CitedSentence message={message} told={telling.told} onActive={setActive} />
      </p>
      {line !== undefined && <Place line={line} {...links} />}
      <StepThrough submission={submission} name={invariant} first={first} />
      <Execution
        name={`Counterexample for ${invariant}`}
        rule={invariant}
        {...{ counterexample, telling, active, setActive }}
      />
    </article>
  );
}

interface ExecutionProps {
  name: string;
  /** The broken rule's id; absent if the code threw. */
  rule?: string;
  counterexample: Counterexample;
  telling: Telling;
  active: number | null;
  setActive: (index: number | null) => void;
}

interface Telling {
  told: Told;
  /** Whether nothing is left out. */
  whole: boolean;
  setWhole: (whole: boolean) => void;
  /** Counts of the events that the short version leaves out. */
  after: number;
  idle: number;
}

/** Trims a counterexample to its violation, until the reader asks for every event. `kata` is the slug. */
export function useTelling(kata: string, stored: Counterexample): Telling {
  const counterexample = useMemo(() => ofKata(kata, stored), [kata, stored]);
  const [whole, setWhole] = useState(false);
  const short = useMemo(() => upToTheBreak(counterexample), [counterexample]);
  const told = useMemo(
    () => (whole ? { ...counterexample, arrivesLater: new Set<number>(), after: 0, idle: 0 } : short),
    [whole, counterexample, short],
  );
  return { told, whole, setWhole, after: short.after, idle: short.idle };
}

/** A table of more events scrolls by itself, or it would bury the rules below it. */
const unscrolledMax = 60;

/** A counterexample as a diagram and a table. Pointing at an event in one marks it in the other. */
export function Execution({ name, rule, counterexample, telling, active, setActive }: ExecutionProps) {
  const { told, whole, setWhole, after, idle } = telling;
  const { trace, causes, violatedAt, arrivesLater } = told;
  const { shrunkFrom } = counterexample;
  const missing = trace.omitted?.reduce((sum, { events }) => sum + events, 0) ?? 0;
  const note = useMemo(() => wordsOf(trace).tableNote(sceneOf(trace)), [trace]);
  if (trace.events.length === 0) return null;
  return (
    <>
      <figure className="mt-3">
        <SpaceTime
          title={name}
          {...{ trace, causes, violatedAt, rule, arrivesLater, active }}
          onActive={setActive}
          list={false}
        />
      </figure>
      <p className="mt-2 text-12 text-ink-3">
        {counted(trace.events.length, 'event')}
        {missing > 0 && `, ${missing.toLocaleString('en-US')} more omitted`}
        {shrunkFrom > counterexample.trace.events.length && `, shrunk from ${counted(shrunkFrom, 'event')}`}
        {after + idle > 0 && (
          <>
            {', '}
            <button type="button" className="line-link" aria-pressed={whole} onClick={() => setWhole(!whole)}>
              {whole ? 'show only what led to the violation' : `and ${leftOut(idle, after)}`}
            </button>
          </>
        )}
        {'. '}
        {note}
      </p>
      <div
        className={`mt-1 ${trace.events.length > unscrolledMax ? 'scroll-area' : 'scroll-sideways'}`}
        tabIndex={0}
        role="region"
        aria-label={`${name}, as a table`}
      >
        <EventTable
          caption={name}
          marked={new Set(active === null ? [] : [active])}
          onPoint={setActive}
          {...{ trace, causes, violatedAt }}
        />
      </div>
    </>
  );
}
