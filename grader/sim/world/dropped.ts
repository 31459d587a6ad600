/** A kata that fixes its messages and saved states carries only the contract's members, and drops any others. */
import { described } from '../described.ts';

/** A sentence on the first member of `sent` that `arrived` lacks, or undefined. Runs none of the program's getters. */
export function droppedMember(what: string, sent: unknown, arrived: unknown): string | undefined {
  const name = findDropped(sent, arrived);
  return name === undefined
    ? undefined
    : `${what} holds the member ${described(name)}, which does not arrive. Only the contract’s members do.`;
}

function findDropped(sent: unknown, arrived: unknown): string | undefined {
  if (!isObject(sent) || !isObject(arrived)) return undefined;
  // A list's length is the rules' business.
  for (const key of Object.keys(Array.isArray(arrived) ? arrived : sent)) {
    const value: unknown = Object.getOwnPropertyDescriptor(sent, key)?.value;
    if (value === undefined) continue;
    const dropped = Object.hasOwn(arrived, key) ? findDropped(value, Reflect.get(arrived, key)) : key;
    if (dropped !== undefined) return dropped;
  }
  return undefined;
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
