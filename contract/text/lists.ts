/** Lists in British English. Each formatter is made on first use, because making one loads the locale's data. */
let conjunction: Intl.ListFormat | undefined;
let disjunction: Intl.ListFormat | undefined;

/** "a, b and c" */
export const withAnd = (items: readonly string[]): string =>
  (conjunction ??= new Intl.ListFormat('en-GB')).format(items);

/** "a, b or c" */
export const withOr = (items: readonly string[]): string =>
  (disjunction ??= new Intl.ListFormat('en-GB', { type: 'disjunction' })).format(items);
