/**
 * Draws an opening's execution as a small picture for the map: a lane per node, with time running to the right. It has no
 * words, and takes its colours from the page that shows it. Pure.
 */
import { wordsOf } from '#content/find-words.ts';
import { pictureSize } from '#content/opening/picture-size.ts';
import type { Trace } from '#contract/verdict/trace.ts';

export interface Pictured {
  trace: Trace;
  /** The indices of the events that the opening tells of. They stand out. */
  told: readonly number[];
}

type Point = readonly [x: number, y: number];

const { width, height } = pictureSize;
const margin = 8;
/** Two lanes would otherwise lie at the edges. */
const laneGapMax = 36;

/** One file for all pictures, each under its kata's slug. */
export function drawPictures(pictures: ReadonlyMap<string, Pictured>): string {
  const groups = [...pictures].map(
    ([slug, pictured]) => `<g id="${slug}" fill="none" stroke-linecap="round">${shapesOf(pictured).join('')}</g>\n`,
  );
  return `<svg xmlns="http://www.w3.org/2000/svg">\n${groups.join('')}</svg>\n`;
}

function shapesOf({ trace, told }: Pictured): string[] {
  const { events, nodes } = trace;
  const gap = Math.min(laneGapMax, (height - 2 * margin) / (nodes - 1));
  const laneY = (node: number): number => height / 2 + (node - (nodes - 1) / 2) * gap;
  // Events are evenly spaced, because a long wait would squeeze all that matters into a corner.
  const stride = (width - 2 * margin) / (events.length - 1);
  const points = events.map(({ node }, index): Point => [margin + index * stride, laneY(node)]);

  const { laneLook } = wordsOf(trace).diagram;
  const stretches = events.map((event, index) => {
    const next = events.findIndex(({ node }, later) => later > index && node === event.node);
    const look = event.kind === 'crash' ? 'down' : laneLook(event);
    return { look, path: line(points[index]!, points[next] ?? [width, laneY(event.node)]) };
  });
  const starts = Array.from({ length: nodes }, (_, lane) =>
    line([0, laneY(lane)], points[events.findIndex(({ node }) => node === lane)] ?? [width, laneY(lane)]),
  );
  const lanes = (...looks: string[]): string[] =>
    stretches.flatMap(({ look, path }) => (looks.includes(look) ? path : []));

  const messages = events.flatMap((event, index) => {
    const from = points[index]!;
    const sent = event.kind === 'send' ? [event.message!] : (event.sent ?? []);
    return sent.flatMap(({ id, to, arrives }) => {
      const arrivals = events.flatMap(({ kind, message }, at) => (kind === 'receive' && message?.id === id ? at : []));
      if (arrives?.length !== 0)
        return arrivals.map((at) => ({ look: told.includes(at) ? 'told' : 'plain', path: arrow(from, points[at]!) }));
      const lane = trace.ids?.indexOf(to) ?? to;
      const end: Point = [Math.min(from[0] + 10, width - 4), from[1] + (Math.sign(laneY(lane) - from[1]) * gap) / 2];
      return { look: 'lost', path: line(from, end) + cross(end, 2.5) };
    });
  });
  const arrows = (wanted: string): string[] => messages.flatMap(({ look, path }) => (look === wanted ? path : []));
  const crashes = points.filter((_, index) => events[index]!.kind === 'crash');
  const dots = points.filter((point, index) => told.includes(index) && !crashes.includes(point));

  return [
    stroke([...starts, ...lanes('plain', 'dashed')], 'line-strong', 1, ' opacity=".6"'),
    stroke(lanes('down'), 'line-strong', 1, ' stroke-dasharray="1 4"'),
    stroke(lanes('thick'), 'leader', 3),
    stroke(arrows('plain'), 'faded', 1),
    stroke(arrows('lost'), 'ochre-mark', 1.25),
    stroke(arrows('told'), 'ai', 1.5),
    stroke(
      dots.map((point) => line(point, point)),
      'ink',
      4.5,
    ),
    stroke(
      crashes.map((point) => cross(point, 4)),
      'ochre-mark',
      2,
    ),
  ];
}

const stroke = (paths: readonly string[], colour: string, thickness: number, more = ''): string =>
  paths.length === 0
    ? ''
    : `<path stroke="var(--color-${colour})" stroke-width="${thickness}"${more} d="${paths.join('')}"/>`;

const line = (...points: Point[]): string =>
  `M${points.map((point) => point.map((value) => Number(value.toFixed(1))).join(' ')).join('L')}`;

const cross = ([x, y]: Point, arm: number): string =>
  line([x - arm, y - arm], [x + arm, y + arm]) + line([x - arm, y + arm], [x + arm, y - arm]);

/** It stops short of the event's dot. */
function arrow(from: Point, to: Point): string {
  const angle = Math.atan2(to[1] - from[1], to[0] - from[0]);
  const back = ([x, y]: Point, length: number, turn = 0): Point => [
    x - length * Math.cos(angle + turn),
    y - length * Math.sin(angle + turn),
  ];
  const tip = back(to, 3);
  return line(from, tip) + line(back(tip, 4, 0.45), tip, back(tip, 4, -0.45));
}
