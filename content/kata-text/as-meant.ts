/**
 * Markdown reads a few common slips against their author's intent, in ways that reveal or lose a hint. This edits them
 * before the parser sees them, and afterwards gives each node its place in the text as it was written. Pure.
 */
import type { Nodes, Root } from 'mdast';
import { descendants } from './tree.ts';

/** Replaces the source from one offset up to another. */
export interface Edit {
  from: number;
  to: number;
  text: string;
}

/** Ends a line for the parser alone. The source has no other, so it can be taken out of code again. */
const addedLineEnd = '\r';

export function slipEdits(source: string): Edit[] {
  const edits = (pattern: RegExp, text: string): Edit[] =>
    [...source.matchAll(pattern)].map(({ 0: { length }, index }) => ({ from: index, to: index + length, text }));
  const preformatted = [...source.slice(0, source.lastIndexOf('</pre>') + 6).matchAll(/<pre[\s>].*?<\/pre>/gs)];
  const isPreformatted = (at: number): boolean =>
    preformatted.some(({ 0: { length }, index }) => index < at && at < index + length);
  const afterComments = [...source.matchAll(/^<!--(?:(?!-->).)*-->[ \t]*(?=[^\s<])/gm)].map(
    ({ 0: { length }, index }) => ({
      from: index + length,
      to: index + length,
      text: addedLineEnd,
    }),
  );
  return [
    // HTML runs on to the next blank line, so it would swallow a heading directly below it.
    ...edits(/(?<=[^\n]\n)(?=[\u200e\u200f]?##\s)/g, addedLineEnd).filter(({ from }) => !isPreformatted(from)),
    // The rest of a line that begins with a comment would be HTML too.
    ...afterComments,
    ...edits(/^[\u200e\u200f](?=#{1,6}\s)/gm, ''),
    // On some keyboards, the key that types # turns the next space into a no-break space.
    ...edits(/(?<=^[ \u200e\u200f]{0,3}#{1,6})[\u00a0\u202f\u3000]/gm, ' '),
  ];
}

/**
 * Removes the comments that the parser did not take whole. A hint that is commented out has a marker, whose end would
 * end the outer comment too. And a comment that begins in a paragraph would not survive a blank line.
 */
export function looseCommentEdits(source: string, tree: Root): Edit[] {
  const owners: (Nodes | undefined)[] = Array.from({ length: source.length });
  for (const node of descendants(tree))
    if (['code', 'inlineCode', 'html'].includes(node.type))
      owners.fill(node, node.position!.start.offset, node.position!.end.offset);

  const edits: Edit[] = [];
  const open: number[] = [];
  for (const { 0: delimiter, index } of source.matchAll(/<!--|-->/g)) {
    const owner = owners[index];
    const isCode = owner !== undefined && owner.type !== 'html';
    if (source[index - 1] === '\\' || (isCode && !endsIndentedCode(owner, index))) continue;
    if (delimiter === '<!--') {
      open.push(index);
      continue;
    }
    const to = index + delimiter.length;
    // In the middle of a line of prose, it is an arrow.
    const isEnd = owner || source[index - 1] === '\n' || /^[ \t]*(?:\n|$)/.test(source.slice(to, to + 80));
    const from = isEnd ? open.pop() : undefined;
    if (from === undefined || (owner && owner === owners[from] && !source.slice(from, index).includes('-->'))) continue;
    while (edits.length > 0 && edits.at(-1)!.from > from) edits.pop();
    edits.push({ from, to, text: '' });
  }
  return edits;
}

/** A comment may end on the last line of such code. A fence would come after it. */
const endsIndentedCode = (node: Nodes, at: number): boolean =>
  node.type === 'code' && node.position!.end.offset === at + '-->'.length && !node.value.includes('<!--');

/** `parse` must keep offsets. An edit inside an earlier one is dropped. */
export function parseEdited(source: string, edits: readonly Edit[], parse: (text: string) => Root): Root {
  let edited = '';
  /** For each offset of `edited`, that of the source. */
  const origins: number[] = [];
  let copied = 0;
  const end = { from: source.length, to: source.length, text: '' };
  for (const { from, to, text } of [
    ...edits.toSorted((one, other) => one.from - other.from || one.to - other.to),
    end,
  ]) {
    if (from < copied) continue;
    edited += source.slice(copied, from) + text;
    for (let at = copied; at < from; at++) origins.push(at);
    if (text !== '') origins.push(from);
    copied = to;
  }
  origins.push(source.length);

  const lines = new Uint32Array(source.length + 1);
  for (let at = 0, line = 1; at <= source.length; line += Number(source[at++] === '\n')) lines[at] = line;
  const point = (offset: number) => ({ offset, line: lines[offset]!, column: 1 });
  const tree = parse(edited);
  for (const node of descendants(tree)) {
    if ('value' in node) node.value = node.value.replaceAll(addedLineEnd, '');
    // An address that the parser found in plain text has no position.
    if (!node.position) continue;
    const { start, end } = node.position;
    const last = end.offset! > start.offset! ? origins[end.offset! - 1]! + 1 : origins[start.offset!]!;
    node.position = { start: point(origins[start.offset!]!), end: point(last) };
  }
  return tree;
}
