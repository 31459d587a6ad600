/** A level of Break it, as its author writes it. It is nearly a solution, so only the server reads it. */
import type { PlayableLevel } from '#contract/game/level.ts';
import type { Steer } from '#grader/kit/world/steering.ts';

export interface Level extends Pick<PlayableLevel, 'goal' | 'setup'> {
  /** Wins are stored under it, so it never changes. Pages name a level by its number, because the id tells the bug. */
  id: string;
  /** The goal, as an order: "Elect two leaders in one term". */
  title: string;
  /** What makes the right program wrong. Each `right` occurs once in it. */
  edits: readonly { right: string; wrong: string }[];
  /** Starts at the wrong program's first line that contains `from`. */
  excerpt: { from: string; lines: number; note: string };
  hints: readonly [idea: string, plan: string, moves: string];
  /** The shortest win that we know. Its length is par. */
  shortest: readonly string[];
  /** See `Lesson`. */
  bug: string;
  text: string;
}

/** The default export of a kata's `levels/index.ts`. */
export interface LevelSet {
  kata: string;
  /** "Raft". */
  name: string;
  /** Says who the player is, under each level's title. */
  role: string;
  /** A right program, in JavaScript. Its lines have at most 44 characters, to fit beside the diagram. */
  program: string;
  steer: Steer;
  /** Easy first. */
  levels: readonly Level[];
}
