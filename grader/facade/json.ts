/** No frame holds an object, so structured values travel as JSON inside a string. */
import type { Value } from '#contract/judge/program-protocol.ts';
import { grouped } from '#contract/text/counted.ts';
import { Fault, unknownCall } from './life.ts';

/** As long as a local program's line may be. */
export const jsonUnitsMax = 1_000_000;

/** Reads a hostile value. Throws a `Fault` unless it is JSON within the limit. */
export function jsonIn(text: Value | undefined): unknown {
  if (typeof text !== 'string') throw unknownCall();
  if (text.length > jsonUnitsMax)
    throw new Fault(`Your program passed a value whose JSON has over ${grouped(jsonUnitsMax)} characters.`);
  try {
    return JSON.parse(text);
  } catch {
    throw unknownCall();
  }
}

export const jsonOf = (value: unknown): string => JSON.stringify(value ?? null);
