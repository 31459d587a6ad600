/** Finds again, in other texts of a kata, the hints that learners opened and the steps that they reached. Pure. */
import { isDeepStrictEqual } from 'node:util';

interface Passage {
  title: string;
  /** What follows the heading. */
  text: string;
}

export interface NumberedHint extends Passage {
  /** Only an earlier version shows it. */
  isWithdrawn?: true;
}

export interface OutlinedStep extends Passage {
  stage: string;
}

/** A version's hints and steps, in the order that stored numbers count. */
export interface Outline {
  hints: Passage[];
  steps: OutlinedStep[];
}

/**
 * For each passage, its index in `next`, or -1. An author may have reworded its title or its text. Equal passages are
 * paired first. A text then says more than a title, which may be just a number such as “Hint 2”.
 */
function findAgain(earlier: readonly Passage[], next: readonly Passage[]): number[] {
  const found = earlier.map(() => -1);
  for (const fields of [['title', 'text'], ['text'], ['title']] as const)
    for (const [index, passage] of earlier.entries()) {
      if (found[index] !== -1 || fields.every((field) => passage[field] === '')) continue;
      const isAlike = (other: Passage) => fields.every((field) => other[field] === passage[field]);
      found[index] = next.findIndex((other, at) => isAlike(other) && !found.includes(at));
    }
  return found;
}

export interface HintMoves {
  /** The new numbers of hints 1, 2, 3… */
  numbers: number[];
  /** What to add to a higher number, which is that of a hint withdrawn earlier. */
  shift: number;
}

/**
 * `found` has each earlier hint's new index, or -1, and `count` is how many there are now. A withdrawn hint gets a number
 * beyond the last. Instructors then still see that it was used, and no page shows another in its place.
 */
export function hintMoves(found: readonly number[], count: number): HintMoves {
  let highest = count;
  const numbers = found.map((index) => (index === -1 ? ++highest : index + 1));
  return { numbers, shift: highest - found.length };
}

/** A hint that is not found again was rewritten in its place, if a new one follows the hint before it. */
function findHintsAgain(earlier: readonly NumberedHint[], next: readonly NumberedHint[]): number[] {
  const found = findAgain(earlier, next);
  const isShown = (hint: NumberedHint | undefined) => hint !== undefined && !hint.isWithdrawn;
  let place = 0;
  for (const [index, hint] of earlier.entries()) {
    if (found[index] === -1 && isShown(hint) && isShown(next[place]) && !found.includes(place)) found[index] = place;
    if (found[index] !== -1) place = found[index]! + 1;
  }
  return found;
}

export const hintMovesBetween = (earlier: readonly NumberedHint[], next: readonly NumberedHint[]): HintMoves =>
  hintMoves(findHintsAgain(earlier, next), next.length);

/** What the numbers mean once `next` has taken over: its own hints, and then the withdrawn ones, as in `hintMoves`. */
export function withWithdrawn(earlier: readonly NumberedHint[], next: readonly Passage[]): NumberedHint[] {
  const found = findHintsAgain(earlier, next);
  const withdrawn = earlier.filter((_, index) => found[index] === -1);
  return [...next, ...withdrawn.map((hint): NumberedHint => ({ ...hint, isWithdrawn: true }))];
}

export const movesNoHint = ({ numbers, shift }: HintMoves): boolean =>
  shift === 0 && numbers.every((number, index) => number === index + 1);

/** In the terms of a verdict's `steps`. */
export interface StepMoves {
  earlierPerStage: number[];
  perStage: number[];
  /** By stage, what each `held` becomes. */
  held: Record<string, number[]>;
}

/** Null if no step moves. Also if the stages differ, as when either has no steps, because nothing corresponds then. */
export function stepMoves(earlier: readonly OutlinedStep[], next: readonly OutlinedStep[]): StepMoves | null {
  const before = Map.groupBy(earlier, ({ stage }) => stage);
  const after = Map.groupBy(next, ({ stage }) => stage);
  if (!isDeepStrictEqual([...before.keys()], [...after.keys()])) return null;
  const held = [...before].map(([stage, steps]) => [stage, placesIn(steps, after.get(stage)!)] as const);
  const counts = (stages: typeof before) => [...stages.values()].map((steps) => steps.length);
  const moves = { earlierPerStage: counts(before), perStage: counts(after), held: Object.fromEntries(held) };
  const stays = held.every(([, places]) => places.every((place, index) => place === index));
  return stays && isDeepStrictEqual(moves.earlierPerStage, moves.perStage) ? null : moves;
}

/**
 * Where a learner at each of a stage's steps stands now. If their step is gone, they go on from the step before it, but
 * skip none that was still ahead of them. A step that was rewritten in its place thus keeps them.
 */
function placesIn(earlier: readonly Passage[], next: readonly Passage[]): number[] {
  const found = findAgain(earlier, next);
  let place = -1;
  return found.map((own, index) => {
    const ahead = found.slice(index).find((later) => later !== -1) ?? next.length - 1;
    place = own === -1 ? Math.min(place + 1, ahead) : own;
    return place;
  });
}
