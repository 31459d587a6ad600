/** Reads nodes of PostgreSQL's parse tree, which is typed only as far as we need. */

export type Tree = { [part: string]: unknown };

export const list = (value: unknown): Tree[] => (Array.isArray(value) ? (value as Tree[]) : []);

/** The text of a `String` node, or '' for anything else. */
export const textIn = (node: unknown): string =>
  ((node as Tree | undefined)?.String as { sval?: string } | undefined)?.sval ?? '';

/** Every constant text in a part of a statement. It keeps its own stack, because hostile nesting is deep. */
export function textsIn(root: unknown): string[] {
  const texts: string[] = [];
  const left = [root];
  while (left.length > 0) {
    const node = left.pop();
    const constant = constantIn(node);
    if (typeof constant === 'string') texts.push(constant);
    else if (typeof node === 'object' && node !== null) left.push(...Object.values(node as Tree));
  }
  return texts;
}

/** The value of a constant text or integer. Undefined for anything else. */
export function constantIn(node: unknown): string | number | undefined {
  const { sval, ival } = ((node as Tree | undefined)?.A_Const ?? {}) as {
    sval?: { sval?: string };
    ival?: { ival?: number };
  };
  // The tree leaves out an empty text and a zero.
  return sval ? (sval.sval ?? '') : ival ? (ival.ival ?? 0) : undefined;
}
