'use client';
/** The lanes from top to bottom: their names, the diagram, their state and, on a phone, their buttons. */
import { type CSSProperties, useLayoutEffect, useMemo } from 'react';
import type { Breach } from '#contract/game/steering.ts';
import { useBox } from '#ui/browser/use-box.ts';
import { LogBoxes } from '../logs/log-boxes.tsx';
import { Diagram } from './diagram.tsx';
import { canMove, type GameState, usualOffer } from './game-state.ts';
import { LaneState } from './lane-state.tsx';
import { columnsOf, layOut } from './layout.ts';
import { LaneOffers, type Playing } from './offers.tsx';
import './execution.css';

export function ExecutionPane({ state, breach, act }: Playing & { breach: Breach | undefined }) {
  const { position, before, won } = state;
  const [figure, box] = useBox<HTMLDivElement>();
  const layout = useMemo(() => box && layOut(won ? { ...position, flights: [] } : position, box), [position, won, box]);
  useLayoutEffect(() => {
    // To the end, unless a pile of flights would then hide the newest mark.
    if (layout) figure.current?.scrollTo({ top: (layout.points.at(-1)?.y ?? 0) - layout.row });
  }, [figure, layout]);
  const columns = columnsOf(box?.width ?? 660, position.lanes.length);
  const style = {
    '--gutter': `${columns.gutter}px`,
    '--margin': `${columns.margin}px`,
    '--lanes': position.lanes.length,
  } as CSSProperties;
  return (
    <section className="pane game-execution" aria-label="Execution" style={style}>
      <div className="game-columns game-names" aria-hidden="true">
        <span>move</span>
        {position.lanes.map(({ name }) => (
          <b key={name}>{name}</b>
        ))}
      </div>
      <div ref={figure} className="game-figure" tabIndex={0} role="group" aria-label="Diagram">
        {layout && <Diagram state={state} breach={breach} layout={layout} act={act} />}
        {state.moves.length === 0 && position.marks.length < 2 && <FirstMove state={state} />}
      </div>
      {position.logs ? (
        <div className="flex-none border-t border-line px-1.5 py-2">
          <LogBoxes logs={position.logs} />
        </div>
      ) : (
        <LaneState position={position} before={before} roomy={columns.lane >= 100} />
      )}
      {canMove(state) && <LaneOffers state={state} act={act} />}
    </section>
  );
}

function FirstMove({ state }: { state: GameState }) {
  const offer = usualOffer(state);
  if (!offer) return null;
  const group = state.position.groups.find(({ choices }) => choices.some(({ offers }) => offers.includes(offer)));
  return (
    <p className="game-first">
      <b>
        Make a move, such as “{offer.label}”{group && ` in “${group.title}”`}
      </b>
      Time runs down the diagram. Undo is free.
    </p>
  );
}
