'use client';
/** An execution as a diagram and a folded table. Pointing at an event in one marks it in the other. */
import { type ReactNode, useDeferredValue, useMemo, useState } from 'react';
import { ofKata, wordsOf } from '#content/find-words.ts';
import type { Unfolded } from '#content/words/columns.ts';
import { counted } from '#contract/text/counted.ts';
import { Fold } from '#ui/controls/fold.tsx';
import { DiagramBar, useLaneChoice } from '../diagram/diagram-bar.tsx';
import { SpaceTime } from '../diagram/space-time.tsx';
import { TraceLogs } from '../logs/trace-logs.tsx';
import type { Shown } from '../story/execution.ts';
import { sceneOf } from '../story/scene.ts';
import { upToTheBreak, leftOut, type Told } from '../story/trim.ts';
import { EventTable } from './event-table.tsx';

interface InlineExecutionProps {
  name: string;
  /** The broken rule's id; absent if the code threw. */
  rule?: string;
  counterexample: Shown & { shrunkFrom?: number };
  trimming: Trimming;
  active: number | null;
  setActive: (index: number | null) => void;
  /** Whether a tall diagram scrolls by itself, so that the mistake is on the first screen. */
  fits?: boolean;
  /** See `SpaceTime`. */
  held?: number;
  legend?: boolean;
  /** Goes between the diagram and the table. */
  children?: ReactNode;
  /** Puts the table into the caller's fold, instead of one of its own. */
  fold?: (table: ReactNode) => ReactNode;
}

interface Trimming {
  told: Told;
  /** Whether nothing is left out. */
  whole: boolean;
  setWhole: (whole: boolean) => void;
  /** Counts of the events that the short version leaves out. */
  after: number;
  idle: number;
}

/** Trims a counterexample to its violation, until the reader asks for every event. `kata` is the slug. */
export function useTrimming(kata: string, stored: Shown): Trimming {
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
/** Pixels of a diagram that a laptop shows at once. */
const firstScreen = 720;

export function InlineExecution({ fits, held, legend, children, fold, ...props }: InlineExecutionProps) {
  const { name, rule, trimming, active, setActive } = props;
  const { trace, causes, violatedAt, arrivesLater } = trimming.told;
  const { unfolded, choose } = useLaneChoice(props.counterexample);
  // A diagram without a violation opens at its start, so the rest can follow a moment later.
  const isWhole = useDeferredValue(true, violatedAt !== undefined);
  if (trace.events.length === 0)
    return (
      <>
        {children}
        {fold?.(null)}
      </>
    );
  return (
    <>
      <figure className="mt-3">
        <DiagramBar trace={trace} unfolded={unfolded} choose={choose} />
        <TraceLogs trace={trace} event={active ?? violatedAt} className="mb-3" />
        <SpaceTime
          title={name}
          trace={trace}
          causes={causes}
          violatedAt={violatedAt}
          rule={rule}
          arrivesLater={arrivesLater}
          active={active}
          fits={fits}
          onActive={setActive}
          list={false}
          atFault={props.counterexample.atFault}
          unfolded={unfolded}
          held={held}
          legend={legend}
          sketched={isWhole ? undefined : firstScreen}
        />
      </figure>
      {children}
      {fold ? (
        fold(<Events {...props} unfolded={unfolded} />)
      ) : (
        <div className="verdict-folds">
          <Fold title="Events as a table" aside={counted(trace.events.length, 'event')}>
            {isWhole && <Events {...props} unfolded={unfolded} />}
          </Fold>
        </div>
      )}
    </>
  );
}

function Events(props: InlineExecutionProps & { unfolded: Unfolded }) {
  const { name, rule, counterexample, trimming, active, setActive, unfolded } = props;
  const { told, whole, setWhole, after, idle } = trimming;
  const { trace, causes, violatedAt } = told;
  const { shrunkFrom = 0 } = counterexample;
  const missing = trace.omitted?.reduce((sum, { events }) => sum + events, 0) ?? 0;
  const note = useMemo(() => wordsOf(trace).tableNote(sceneOf(trace, { rule, unfolded })), [trace, rule, unfolded]);
  return (
    <>
      <p className="text-12 text-ink-3">
        {counted(trace.events.length, 'event')}
        {missing > 0 && `, ${missing.toLocaleString('en-US')} more omitted`}
        {shrunkFrom > counterexample.trace.events.length && `, cut down from ${counted(shrunkFrom, 'event')}`}
        {after + idle > 0 && (
          <>
            {', '}
            <button type="button" className="line-link" aria-pressed={whole} onClick={() => setWhole(!whole)}>
              {whole ? 'show fewer' : `and ${leftOut(idle, after)}`}
            </button>
          </>
        )}
        {'. '}
        {note}
      </p>
      <div
        className={`mt-1 mb-3 ${trace.events.length > unscrolledMax ? 'scroll-area' : 'scroll-sideways'}`}
        tabIndex={0}
        role="region"
        aria-label={`${name}, as a table`}
      >
        <EventTable
          caption={name}
          marked={new Set(active === null ? [] : [active])}
          onPoint={setActive}
          trace={trace}
          causes={causes}
          violatedAt={violatedAt}
          rule={rule}
          unfolded={unfolded}
        />
      </div>
    </>
  );
}
