/** Parses one of a kata's Markdown files, once and whole, so that a reference finds its definition anywhere in it. Pure. */
import type { Definition, FootnoteDefinition, Nodes, Root } from 'mdast';
import remarkGfm from 'remark-gfm';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { looseCommentEdits, parseEdited, slipEdits } from './as-meant.ts';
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
  // "5~10 ms, or 20~30 ms" strikes nothing out.
  .use(remarkGfm, { singleTilde: false });

export function parseOurText(source: string): KataText {
  const tree = ourParser.parse(source);
  return { source, tree, file: null, ...resolveReferences(tree) };
}

/** Word processors leave the last two. */
export const lineEnds = /\r\n?|[\n\u2028\u2029]/g;

/** `saved` may be hostile. */
export function parseAuthorsText(file: string, saved: string): KataText {
  const source = withoutStandIns(saved.replace(/^\uFEFF+/, '').replaceAll(lineEnds, '\n'));
  const slips = slipEdits(source);
  const first = parseEdited(source, slips, parseCheaply);
  const loose = source.includes('<!--') ? looseCommentEdits(source, first) : [];
  const tree = loose.length > 0 ? parseEdited(source, [...slips, ...loose], parseCheaply) : first;
  const sentence =
    'this has too much markup to format, so it appears as typed. Break it up with blank lines, or simplify it.';
  const asTyped = descendants(tree).filter(({ data }) => data?.hProperties?.className !== undefined);
  const { footnotes, notes } = resolveReferences(tree);
  return {
    source,
    tree,
    file,
    footnotes,
    notes: [...asTyped.map((node) => ({ line: firstLine(node), sentence })), ...notes],
  };
}

function parseCheaply(text: string): Root {
  const affordable = masked(text.replaceAll('\r', '\n'));
  // The budget knows only one kind of line end.
  const tree = authorsParser.parse(affordable.replaceAll('\n', (_end, at: number) => text[at]!));
  if (!hasStandIns(affordable)) return tree;
  for (const node of descendants(tree)) {
    const isAsTyped =
      node.type === 'paragraph' && node.children.some((child) => child.type === 'text' && hasStandIns(child.value));
    if (isAsTyped) node.data = { hProperties: { className: ['as-typed'] } };
    if ('value' in node) node.value = unmasked(node.value);
  }
  return tree;
}

export const sourceIn = (source: string, { position }: Nodes): string =>
  source.slice(position?.start.offset ?? 0, position?.end.offset ?? 0);

/** Hints that were written one by one may each define `[1]`, so a definition below the same heading comes first. */
function definitionFinder({ children }: Root) {
  const cuts = children.flatMap((node) => (node.type === 'heading' && node.depth <= 2 ? firstLine(node) : []));
  return <Defining extends Nodes>(candidates: readonly Defining[], reference: Nodes): Defining => {
    const from = candidates.length > 1 ? (cuts.findLast((line) => line <= firstLine(reference)) ?? 0) : 0;
    return candidates.find((candidate) => firstLine(candidate) >= from) ?? candidates.at(-1)!;
  };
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
  const nearest = definitionFinder(tree);

  replaceNodes(tree, (node) => {
    if (node.type === 'definition' || node.type === 'footnoteDefinition') return [];
    if (node.type !== 'linkReference' && node.type !== 'imageReference' && node.type !== 'footnoteReference')
      return node;
    const { position, identifier } = node;
    if (node.type === 'footnoteReference') {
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
