/** What holds throughout a folder kata's execution: its scene, its groups and its wrong clocks. An author names the first two. */
import type { Trace } from '#contract/verdict/trace.ts';
import { inRanges } from './id-ranges.ts';
import { lanesOf } from './lanes.ts';
import { enumerated, inLine } from './reading.ts';
import { duration } from './time.ts';
import { withoutTypesetting } from './visible-text.ts';

/** Empty unless the execution played a scene. */
export const sceneTitle = ({ scene = '' }: Trace): string => inLine(withoutTypesetting(scene), 200);

/** The name of a lane's group; empty if it has none. */
export const groupName = ({ groups }: Trace, lane: number): string =>
  inLine(groups?.find(({ nodes }) => nodes.includes(lane))?.name ?? '', 40);

/** "node 3", "nodes 0–4 and 6–24". */
export const nodeList = ({ ids }: Trace, lanes: readonly number[]): string =>
  `${lanes.length === 1 ? 'node' : 'nodes'} ${enumerated(inRanges(lanes.map((lane) => ids?.[lane] ?? lane)))}`;

/** How a lane's clock is wrong. Each member is empty if it is right in that respect. */
export interface ClockError {
  /** "8 % fast". */
  rate: string;
  /** "+8 %". */
  briefRate: string;
  /** "12 min ahead". */
  offset: string;
}

export function clockError({ clocks }: Trace, lane: number): ClockError {
  const { offsetMs = 0, rate = 1 } = clocks?.[lane] ?? {};
  const percent = Math.round(Math.abs(rate - 1) * 1000) / 10;
  return {
    rate: percent === 0 ? '' : `${percent} % ${rate > 1 ? 'fast' : 'slow'}`,
    briefRate: percent === 0 ? '' : `${rate > 1 ? '+' : '−'}${percent} %`,
    offset: offsetMs > 0 ? `${duration(offsetMs)} ahead` : '',
  };
}

/** What a lane's `now()` returns at the time of an event. It counts from the node's latest start. */
export function clockReading({ clocks, events }: Trace, lane: number, index: number): number {
  const { offsetMs = 0, rate = 1 } = clocks?.[lane] ?? {};
  const start = events.findLast(
    ({ node, kind }, place) => place <= index && node === lane && (kind === 'start' || kind === 'restart'),
  );
  return Math.round((offsetMs + rate * (events[index]!.at - (start?.at ?? 0))) * 10) / 10;
}

/** For readers without the diagram: a sentence for the scene, each group, and each wrong clock among `lanes`. */
export function settingInWords(trace: Trace, lanes: readonly number[] = lanesOf(trace)): string[] {
  const title = sceneTitle(trace);
  const groups = Map.groupBy(lanesOf(trace), (lane) => groupName(trace, lane));
  groups.delete('');
  const clocks = lanes.flatMap((lane) => {
    const { rate, offset } = clockError(trace, lane);
    const errors = [rate && `runs ${rate}`, offset && `starts ${offset}`].filter(Boolean);
    return errors.length > 0 ? [`The clock of ${nodeList(trace, [lane])} ${errors.join(' and ')}.`] : [];
  });
  return [
    ...(title ? [`Scene: ${title}${/[.!?…]$/.test(title) ? '' : '.'}`] : []),
    ...[...groups].map(([name, members]) => `Group ${name}: ${nodeList(trace, members)}.`),
    ...clocks,
  ];
}
