/** Parses one of a kata's Markdown files, once and whole, so that a reference finds its definition anywhere in it. Pure. */
import type { Definition, FootnoteDefinition, Html, Nodes, Root, RootContent } from 'mdast';
import remarkGfm from 'remark-gfm';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { formulaNodes, formulaSyntax } from './formula-syntax.ts';
import { hasStandIns, masked, unmasked, withoutStandIns } from './masked-marks.ts';
import { descendants, excerpt, firstLine, replaceNodes, type TextNote } from './tree.ts';

export interface KataText {
  /** The tree's offsets refer to it. */
  source: string;
  /** Its links have their addresses, and a footnote's `identifier` is its number. It holds no definitions. */
  tree: Root;
  /** By number, from 1. */
  footnotes: ReadonlyMap<string, FootnoteDefinition>;
  /** Names a folder's file. Null for our own text, which is trusted. */
  file: string | null;
  notes: TextNote[];
}

const ourParser = unified().use(remarkParse).use(remarkGfm);
const authorsParser = unified()
  .data({ micromarkExtensions: [formulaSyntax], fromMarkdownExtensions: [formulaNodes] })
  .use(remarkParse)
  .use(remarkGfm);

export function parseOurText(source: string): KataText {
  const tree = ourParser.parse(source);
  return { source, tree, file: null, ...resolveReferences(tree) };
}

/** Word processors leave the last two. */
export const lineEnds = /\r\n?|[\n\u2028\u2029]/g;

/** `saved` may be hostile. */
export function parseAuthorsText(file: string, saved: string): KataText {
  const source = withoutStandIns(saved.replace(/^\uFEFF+/, '').replaceAll(lineEnds, '\n'));
  // On some keyboards, the key that types # turns the next space into a no-break space.
  const affordable = masked(source.replaceAll(/^( {0,3}#{1,6})[\u00a0\u202f\u3000]/gm, '$1 '));
  const tree = authorsParser.parse(affordable);
  tree.children = withoutNestedComments(tree.children, source).flatMap(splitAfterComment);
  const asTyped = hasStandIns(affordable) ? unmask(tree, source) : [];
  const { footnotes, notes } = resolveReferences(tree);
  return { source, tree, file, footnotes, notes: [...asTyped, ...notes] };
}

export const sourceIn = (source: string, { position }: Nodes): string =>
  source.slice(position?.start.offset ?? 0, position?.end.offset ?? 0);

const openComments = (text: string): number => text.split('<!--').length - text.split('-->').length;

/**
 * A hint or step that is commented out has a comment of its own, whose end would end the outer one too. Its author means
 * all of it to be hidden, so the outer comment reaches to the next end that has no beginning.
 */
function withoutNestedComments(nodes: readonly RootContent[], source: string): RootContent[] {
  const kept: RootContent[] = [];
  let outer: number | null = null;
  for (const node of nodes) {
    const written = sourceIn(source, node);
    const open = node.type === 'code' ? 0 : openComments(written);
    if (outer !== null && open < 0 && written.endsWith('-->')) {
      kept.length = outer;
      outer = null;
      continue;
    }
    if (node.type === 'html' && open > 0 && written.trimStart().startsWith('<!--')) outer ??= kept.length;
    kept.push(node);
  }
  return kept;
}

/** To the parser, the rest of a line that begins with a comment is HTML. Its author means Markdown. */
function splitAfterComment(node: RootContent): RootContent[] {
  const [, comment, rest] = (node.type === 'html' && /^\s*(<!--.*?-->)\s*(.*)$/s.exec(node.value)) || [];
  if (!comment || !rest) return [node];
  const { children } = authorsParser.parse(rest);
  const end = node.position!.end;
  const position = { start: { ...end, offset: end.offset! - rest.length }, end };
  for (const inner of children.flatMap((child) => descendants(child))) inner.position = position;
  const before: Html = { type: 'html', value: comment, position: { start: node.position!.start, end: position.start } };
  return [before, ...children];
}

function unmask(tree: Root, source: string): TextNote[] {
  const lineAt = new Uint32Array(source.length + 1);
  for (let at = 0, line = 1; at <= source.length; line += Number(source[at++] === '\n')) lineAt[at] = line;
  const nodes = descendants(tree);
  for (const { position } of nodes) position!.start.line = lineAt[position!.start.offset!]!;

  const asTyped = nodes.filter(
    (node) =>
      node.type === 'paragraph' && node.children.some((child) => child.type === 'text' && hasStandIns(child.value)),
  );
  for (const node of asTyped) node.data = { hProperties: { className: ['as-typed'] } };
  for (const node of nodes) if ('value' in node) node.value = unmasked(node.value);
  const sentence =
    'this has too much markup to format, so it appears as typed. Break it up with blank lines, or simplify it.';
  return asTyped.map((node) => ({ line: firstLine(node), sentence }));
}

/** Hints that were written one by one may each define `[1]`. A definition then follows the text that it is for. */
function nearest<Defining extends Nodes>(candidates: readonly Defining[], reference: Nodes): Defining {
  const at = reference.position!.start.offset!;
  return candidates.find(({ position }) => position!.start.offset! > at) ?? candidates.at(-1)!;
}

function resolveReferences(tree: Root): Pick<KataText, 'footnotes' | 'notes'> {
  const nodes = descendants(tree);
  const byName = <Defining extends Definition | FootnoteDefinition>(type: Defining['type']) =>
    Map.groupBy(
      nodes.filter((node): node is Defining => node.type === type),
      ({ identifier }) => identifier,
    );
  const definitions = byName<Definition>('definition');
  const footnoteDefinitions = byName<FootnoteDefinition>('footnoteDefinition');
  const numbers = new Map<FootnoteDefinition, string>();
  const used = new Set<Definition>();

  replaceNodes(tree, (node) => {
    if (node.type === 'definition' || node.type === 'footnoteDefinition') return [];
    if (node.type !== 'linkReference' && node.type !== 'imageReference' && node.type !== 'footnoteReference')
      return node;
    const { position, identifier } = node;
    const isFootnote = node.type === 'footnoteReference';
    // Its definition may have been inside a nested comment.
    if (!(isFootnote ? footnoteDefinitions : definitions).has(identifier))
      return node.type === 'linkReference'
        ? [{ type: 'text', value: '[', position }, ...node.children, { type: 'text', value: ']', position }]
        : { type: 'text', value: `[${isFootnote ? '^' : ''}${identifier}]`, position };
    if (isFootnote) {
      const footnote = nearest(footnoteDefinitions.get(identifier)!, node);
      if (!numbers.has(footnote)) numbers.set(footnote, String(numbers.size + 1));
      return { ...node, identifier: numbers.get(footnote)! };
    }
    const definition = nearest(definitions.get(identifier)!, node);
    used.add(definition);
    const { url, title } = definition;
    return node.type === 'linkReference'
      ? { type: 'link', url, title, children: node.children, position }
      : { type: 'image', url, title, alt: node.alt, position };
  });

  const uncited = [...footnoteDefinitions.values()].flat().filter((footnote) => !numbers.has(footnote));
  // `[//]: # (…)` is a customary way to write a comment.
  const unused = [...definitions.values()].flat().filter((one) => !used.has(one) && !/^#?$/.test(one.url));
  return {
    footnotes: new Map([...numbers].map(([footnote, number]) => [number, footnote])),
    notes: [...uncited, ...unused].map((node) => ({
      line: firstLine(node),
      sentence: `nothing refers to [${node.type === 'definition' ? '' : '^'}${excerpt(node.identifier)}], so it is not shown.`,
    })),
  };
}
