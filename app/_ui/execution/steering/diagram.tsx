'use client';
/** The space-time diagram of a position. */
import { Fragment, memo } from 'react';
import type { Breach, Position, Stroke } from '#contract/game/steering.ts';
import { counted } from '#contract/text/counted.ts';
import type { GameState } from './game-state.ts';
import { labelOf } from './labels.ts';
import { bendOf, coneOf, type Layout, ticketMargin } from './layout.ts';
import { Arrow, LostLine, MoveLine, pathOf, Sign, Words } from './signs.tsx';
import type { Act } from './use-game.ts';

interface DiagramProps {
  state: GameState;
  /** The breach whose causes are lit. */
  breach: Breach | undefined;
  layout: Layout;
  act: Act;
}

export function Diagram({ state: { position, moves, chosen }, breach, layout, act }: DiagramProps) {
  const flying = layout.lines.filter((line) => line.fate === 'flying');
  const name = `Space-time diagram of ${counted(moves.length, 'move')}. “Your moves” lists them as text.`;
  return (
    <svg className="st" width={layout.width} height={layout.height} role="img" aria-label={name}>
      {flying.map(({ letter, from, to }) => {
        const bend = bendOf({ from, to }, layout.points);
        const path = `M${from.x} ${from.y}Q${bend.x} ${bend.y} ${to.x} ${to.y}`;
        return <path key={letter} className="waiting" data-chosen={letter === chosen?.letter} d={path} />;
      })}
      <Past position={position} layout={layout} breach={breach} />
      {flying.length > 0 && (
        <text className="dim" x={14} y={layout.height - ticketMargin + 4}>
          in flight
        </text>
      )}
      {flying.map(({ letter, to: { x, y } }) => (
        <g
          key={letter}
          className="ticket"
          data-chosen={letter === chosen?.letter}
          onClick={() => act({ kind: 'key', key: letter })}
        >
          <circle cx={x} cy={y} r={10.5} />
          <text x={x} y={y + 4}>
            {letter}
          </text>
        </g>
      ))}
    </svg>
  );
}

const laneClass: Record<Stroke, string> = {
  absent: 'hidden',
  plain: 'lane',
  pending: 'lane lane-dashed',
  settled: 'lane lane-thick',
  down: 'lane lane-down',
};

interface PastProps extends Pick<DiagramProps, 'breach' | 'layout'> {
  position: Position;
}

/** All that stays the same when the player chooses another flight. */
const Past = memo(function Past({ position, layout, breach }: PastProps) {
  const { marks, lines } = position;
  const { points, width } = layout;
  const cone = coneOf(position, breach?.marks ?? []);
  const brokenAt = breach?.marks.at(-1) ?? -1;
  const arrivals = layout.lines.filter(({ fate }) => fate === 'arrived');
  const lit = [
    ...arrivals.filter(({ index }) => cone.has(lines[index]!.endedAt!)),
    ...layout.lanes.flatMap((_, lane) => {
      const own = points.filter((_, mark) => cone.has(mark) && marks[mark]!.lane === lane);
      return own.length > 0 ? [{ from: own[0]!, to: own.at(-1)! }] : [];
    }),
  ];
  return (
    <>
      {breach && <path className="cone" strokeWidth={width < 520 ? 12 : 18} d={lit.map(pathOf).join('')} />}
      {marks.map(
        ({ move }, mark) =>
          (mark === brokenAt || move !== (marks[mark - 1]?.move ?? 0)) && (
            <MoveLine key={mark} move={move} y={points[mark]!.y} width={width} broken={mark === brokenAt} />
          ),
      )}
      {layout.lines.map(({ index, fate, from, to }) => fate === 'lost' && <LostLine key={index} from={from} to={to} />)}
      {arrivals.map(({ index, from, to }) => {
        const { answer, endedAt } = lines[index]!;
        return (
          <Arrow key={index} from={from} to={to} answer={answer} faded={endedAt! < brokenAt && !cone.has(endedAt!)} />
        );
      })}
      {layout.lanes.map(({ x, strokes }, lane) =>
        strokes.map(({ stroke, from, to }, nth) => (
          <path key={`${lane} ${nth}`} className={laneClass[stroke]} d={`M${x} ${from}V${to}`} />
        )),
      )}
      {marks.map((one, mark) => {
        const at = points[mark]!;
        const shows = breach?.marks.includes(mark);
        return (
          <Fragment key={mark}>
            <Words label={labelOf(one, at, layout)} tone={shows ? 'bad' : one.lane === null ? 'dim' : ''} />
            <Sign sign={mark === brokenAt ? 'breach' : one.sign} {...at} />
            {shows && mark !== brokenAt && <circle className="pair" cx={at.x} cy={at.y} r={10} />}
          </Fragment>
        );
      })}
    </>
  );
});
