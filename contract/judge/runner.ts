/** What a page and the runner say to each other. The runner is the worker that plays a program in the browser. */
import type { Game } from '../game/steering.ts';
import type { Language } from '../language/languages.ts';

export type WorldFile = `world_${string}.js`;

/** The script with the public world of a kata, or of one of its parts. */
export const worldFile = (kata: string, part?: string): WorldFile => `world_${kata}${part ? `_${part}` : ''}.js`;

/** The same world with its games. A workbench fetches it only for Take over. */
export const steeringFile = (kata: string): WorldFile => worldFile(kata, 'steering');

export type Purpose = 'run' | 'steer';

/**
 * Every answer is a JSON string, so that the page can measure it before it reads it. The runner answers `null` if it
 * cannot be sure of playing as the judge would.
 */
export type RunnerRequest =
  /** The first request, with the text of a `WorldFile`. The answer is `true`. */
  | { kind: 'open'; purpose: Purpose; world: string }
  /** The answer is a `RunReport`. */
  | { kind: 'run'; kata: string; language: Language; source: string }
  /** The answer is a `Steered`. */
  | { kind: 'steer'; language: Language; source: string; game: Game };
