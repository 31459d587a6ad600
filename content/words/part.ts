/** By the `part` that a verdict stores, which must stay readable after its kata changes. */
const parts = new Map([['process', 'the clock rules']]);

/** Completes “It covers …”: "the clock rules only". */
export const partOnly = (part: string): string => `${parts.get(part) ?? `the part “${part}”`} only`;
