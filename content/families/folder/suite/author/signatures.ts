/** A kata's operations and outputs, with their types read once. */
import type { Description } from '#contract/folder/description.ts';
import { findValueType, hasType, typeInWords, type ValueType } from '#contract/folder/value-type.ts';
import { described } from '#grader/sim/described.ts';
import type { Json } from '../../kit.d.ts';

export interface Signature {
  name: string;
  parameters: readonly { name: string; type: ValueType }[];
  /** Undefined for an output, and for an operation that takes no reply. */
  reply: ValueType | undefined;
}

export type Signatures = Record<'operations' | 'outputs', ReadonlyMap<string, Signature>>;

/** What a client asks for. */
export interface Asked {
  operation: Signature;
  /** Its arguments. */
  given: Json[];
}

export function signaturesOf({ operations, outputs }: Description): Signatures {
  const read = (calls: Description['operations']): Map<string, Signature> =>
    new Map(
      Object.entries(calls).map(([name, call]) => {
        const parameters = Object.entries(call.arguments).map(([name, type]) => ({ name, type: findValueType(type)! }));
        return [name, { name, parameters, reply: findValueType(call.reply ?? '') }];
      }),
    );
  return { operations: read(operations), outputs: read(outputs) };
}

/** A clause on the first argument that does not fit, or undefined. `given` must be parsed JSON. */
export function misfitOf({ parameters }: Signature, given: readonly unknown[]): string | undefined {
  for (let index = 0; index < parameters.length; index++) {
    const { name, type } = parameters[index]!;
    if (!hasType(given[index], type)) return `\`${name}\` must be ${typeInWords(type)}, not ${inWords(given[index])}`;
  }
  return undefined;
}

export function inWords(value: unknown): string {
  if (Array.isArray(value)) return `the list ${JSON.stringify(value).slice(0, 40)}`;
  const isTooLarge = Number.isInteger(value) && !Number.isSafeInteger(value);
  return isTooLarge ? `${described(value)}, which is too large to be exact` : described(value);
}
