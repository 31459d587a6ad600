/** `solution.(*node).run` is `run`. A function literal has no name. */
export function ownName(symbol: string): string {
  const last = symbol
    .replaceAll('[...]', '')
    .split('.')
    .at(-1)!
    .replace(/-range\d+/g, '');
  return /^(?:func|gowrap|deferwrap)?\d+$/.test(last) ? '' : last;
}
