/** Other languages' JSON may hold integers that JavaScript's numbers round. */

/** Parses valid JSON for a reader. An integer that a number would round becomes its digits, in a string. */
export const parsedExactly = (text: string): unknown => parsedUnlessRounded(text, (digits) => digits);

/** The digits of the first integer in valid JSON that parsing rounds. */
export function findRounded(text: string): string | undefined {
  let first: string | undefined;
  parsedUnlessRounded(text, (digits) => (first ??= digits));
  return first;
}

function parsedUnlessRounded(text: string, instead: (digits: string) => unknown): unknown {
  if (!/\d{16}/.test(text)) return JSON.parse(text);
  return JSON.parse(text, (_, value: unknown, { source = '' }: { source?: string } = {}) =>
    /^-?\d{16,}$/.test(source) && source !== String(value) ? instead(source) : value,
  );
}
