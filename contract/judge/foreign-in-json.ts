/**
 * JSON drops the symbol that stands for a foreign value (guest-protocol.ts). For a suite that keeps arguments as JSON,
 * a facade passes this list instead, which fails the same checks.
 */

const mark = 'wrong type';
const descriptionUnitsMax = 80;

export const foreignInJson = (description: string): [string, string] => [mark, description];

/** Undefined for any other list. */
export const descriptionInJson = ([first, description]: readonly unknown[]): string | undefined =>
  first === mark && typeof description === 'string' ? description.slice(0, descriptionUnitsMax) : undefined;
