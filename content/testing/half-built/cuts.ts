/** How a solution is taken back, stage by stage, to what its author had earlier. */
import type { EngineKind } from '../solutions.ts';

/** Replaces the first match, as `String.replace` does. */
export type Cut = readonly [part: string | RegExp, replacement: string];

export interface Unbuilding {
  /** Files in the kata's solutions/. JavaScript's engine has one in TypeScript. */
  solutions: Record<EngineKind, string>;
  /** Each step cuts what the previous one left, and the result `holds` that many stages. */
  steps: readonly ({ holds: number } & Record<EngineKind, readonly Cut[]>)[];
}

export function withCut(source: string, [part, replacement]: Cut): string {
  const rest = source.replace(part, replacement);
  if (rest === source) throw new Error(`The solution no longer contains ${String(part)}`);
  return rest;
}
