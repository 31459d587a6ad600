/** The events of a trace as marks on their lanes. */
import { wordsOf } from '#content/find-words.ts';
import { isNodeFault } from '#contract/verdict/faults.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { causeNumber } from '#ui/execution/story/citations.ts';
import type { Causality } from '#ui/execution/story/happened-before.ts';
import type { Point } from './geometry.ts';
import type { Measures } from './sizes.ts';

export interface EventMark extends Point {
  /** An index into `trace.events`. */
  index: number;
  lit: boolean;
  /** Its number in the sentence, from 1. */
  badge?: number;
  /** The number's position beside the event. Absent for the violation, whose mark carries its number. */
  badgeAt?: Point;
  broken: boolean;
  /** The other half of the pair that breaks the rule. */
  paired: boolean;
  /** `own` means that the lane draws it, as with a crash. The kata's words choose the squares. */
  sign: 'dot' | 'own' | 'square';
}

interface Cited {
  broken?: number;
  causes: readonly number[];
  /** Null if no rule is broken. */
  cone: ReadonlySet<number> | null;
  /** Whether other marks show the other half already. */
  hasRivals: boolean;
  folded: ReadonlyMap<number, string>;
  hidden: ReadonlySet<number>;
}

export function layoutEvents(
  trace: Trace,
  direct: Causality,
  xs: readonly number[],
  ys: readonly number[],
  cited: Cited,
): EventMark[] {
  const { broken, causes, cone, hasRivals, folded, hidden } = cited;
  const squares = wordsOf(trace).diagram.squares(trace, broken);
  return trace.events.flatMap((event, index): EventMark[] => {
    const x = xs[event.node];
    if (!direct[index] || x === undefined || folded.has(index) || hidden.has(index)) return [];
    const number = causeNumber(causes, index);
    const isCited = number > 0;
    const isBroken = index === broken;

    const isPair = causes.length === 2 && isCited && squares.all.size === 0;
    const paired = broken !== undefined && !isBroken && !hasRivals && (isPair || squares.ringed.has(index));
    const sign = squares.all.has(index) ? 'square' : isNodeFault(event.kind) ? 'own' : 'dot';
    const lit = !cone || cone.has(index) || isCited;
    return [{ index, x, y: ys[index]!, lit, badge: isCited ? number : undefined, broken: isBroken, paired, sign }];
  });
}

/** The mark's radius, in pixels. */
export const reachOf = ({ broken, paired, sign }: EventMark, { event, cap }: Measures): number =>
  broken ? diamondOf(event) : paired ? event + 7 : sign === 'own' ? cap + 1 : event + 2;

/** Pixels from a diamond's middle to its edge, towards a point. */
export function edgeOf(diamond: number, { x, y }: Point, goal: Point): number {
  const dx = Math.abs(goal.x - x);
  const dy = Math.abs(goal.y - y);
  return (diamond * Math.hypot(dx, dy)) / (dx + dy || 1);
}

/** Half the width of the violation's diamond. Unless events are tiny, it has room for a number. */
export const diamondOf = (event: number): number => (event < 4 ? event * 1.9 : 10.5);
