/** Cuts a parsed text at its headings, into parts that a page can show one by one. Pure. */
import type { Heading, Nodes, RootContent } from 'mdast';
import { rulesIn } from './markers.ts';
import { type KataText, lineEnds, sourceIn } from './parse-text.ts';
import { descendants, isComment, withoutComments } from './tree.ts';

export interface Section {
  text: KataText;
  /** Null for what comes before the first cut. */
  heading: Heading | null;
  /** What follows the heading. */
  nodes: RootContent[];
  /** Whether a tag around it says so. */
  isRightToLeft: boolean;
  /** The numbers of the footnotes that it shows. */
  footnotes: string[];
  /** The rules that its markers name. */
  rules: string[];
}

/** Learners read hints one at a time, so each shows the footnotes that it cites. This bounds the repetition. */
const repeatedUnitsMax = 10_000;

/** The first section has no heading, and may be empty. `isCut` also gets the node that follows the heading. */
export function cutText(
  text: KataText,
  isCut: (heading: Heading, next: RootContent | undefined) => boolean,
): Section[] {
  const { children } = text.tree;
  const around = surroundings(children);
  const parts: Pick<Section, 'heading' | 'nodes' | 'isRightToLeft'>[] = [
    { heading: null, nodes: [], isRightToLeft: false },
  ];
  for (const [index, node] of children.entries()) {
    if (node.type === 'heading' && !around.isSealed[index] && isCut(node, children[index + 1]))
      parts.push({ heading: node, nodes: [], isRightToLeft: around.isRightToLeft[index]! });
    else parts.at(-1)!.nodes.push(node);
  }
  const citedBy = footnoteFinder(text);
  return parts.map(({ heading, nodes, isRightToLeft }) => {
    const all = heading ? [heading, ...nodes] : nodes;
    return { text, heading, nodes, isRightToLeft, footnotes: citedBy(all), rules: rulesIn(all) };
  });
}

export const wholeText = (text: KataText): Section => cutText(text, () => false)[0]!;

/**
 * What the HTML around each node says. A cut inside a spoiler or a hidden element would lay the rest of it open, so that
 * is sealed. One that is never closed ends with its section.
 */
function surroundings(nodes: readonly RootContent[]): Record<'isSealed' | 'isRightToLeft', boolean[]> {
  const isSealed = nodes.map(() => false);
  const isRightToLeft = nodes.map(() => false);
  const open: Record<string, { from: number; attributes: string }[]> = { details: [], div: [], section: [] };
  for (const [index, node] of nodes.entries()) {
    const html = descendants(node).map((inner) => (inner.type === 'html' ? withoutComments(inner.value) : ''));
    for (const [, slash, name, attributes] of html.join('').matchAll(/<(\/?)(details|div|section)\b([^<>]*)/gi)) {
      const tag = name!.toLowerCase();
      if (!slash) open[tag]!.push({ from: index, attributes: attributes! });
      const start = slash && open[tag]!.pop();
      if (!start) continue;
      if (tag === 'details' || /\shidden\b|display\s*:\s*none|:\s*hidden/i.test(start.attributes))
        isSealed.fill(true, start.from, index);
      if (/\sdir=["']?rtl/i.test(start.attributes)) isRightToLeft.fill(true, start.from, index);
    }
  }
  return { isSealed, isRightToLeft };
}

function footnoteFinder({ footnotes, source }: KataText): (nodes: readonly Nodes[]) => string[] {
  const shown = new Set<string>();
  let repeatedUnits = 0;
  const numbersIn = (node: Nodes): string[] =>
    descendants(node).flatMap((inner) => (inner.type === 'footnoteReference' ? inner.identifier : []));
  return (nodes) => {
    const cited = new Set(footnotes.size > 0 ? nodes.flatMap(numbersIn) : []);
    // A set also visits what is added on the way, so this finds the footnotes of footnotes.
    for (const number of cited) {
      const footnote = footnotes.get(number)!;
      if (shown.has(number)) repeatedUnits += sourceIn(source, footnote).length;
      if (shown.has(number) && repeatedUnits > repeatedUnitsMax) continue;
      for (const inner of numbersIn(footnote)) cited.add(inner);
    }
    const numbers = [...cited].filter((number) => !shown.has(number) || repeatedUnits <= repeatedUnitsMax);
    for (const number of numbers) shown.add(number);
    return numbers.sort((one, other) => Number(one) - Number(other));
  };
}

export const isBlank = ({ nodes }: { nodes: readonly RootContent[] }): boolean => nodes.every(isComment);

/** The other kind is underlined, and a rule that directly follows a paragraph makes one by accident. */
export const hasHashes = ({ source }: KataText, heading: Heading): boolean =>
  /^[\s\u200e\u200f]*#/.test(sourceIn(source, heading)) && !/\n\s*[-=]+\s*$/.test(sourceIn(source, heading));

/** As its author wrote it, from its heading on. */
export function sectionSource({ text, heading, nodes }: Section): string {
  const all = heading ? [heading, ...nodes] : nodes;
  return text.source.slice(all[0]?.position!.start.offset ?? 0, all.at(-1)?.position!.end.offset ?? 0);
}

/** The heading as one line of plain text, in which backticks mark code. Empty without a heading. */
export const titleText = ({ heading }: Pick<Section, 'heading'>): string =>
  heading
    ? inlineText(heading)
        .replaceAll(/[ \t\n]+/g, ' ')
        .trim()
    : '';

function inlineText(node: Nodes): string {
  if (node.type === 'inlineCode' || node.type === 'formula') return `\`${node.value}\``;
  if (node.type === 'image') return node.alt ?? '';
  if (node.type === 'html') return withoutComments(node.value);
  if ('value' in node) return node.value;
  return 'children' in node ? node.children.map(inlineText).join('') : '';
}

/**
 * The lines on which released versions began a hint or a step. They cut at every line that starts with `## `, even in
 * code and comments. Stored numbers count these lines, and a folder that was fit by them must stay fit.
 */
export const releasedStarts = (markdown: string): number[] =>
  markdown
    .replace(/^\uFEFF/, '')
    .split(lineEnds)
    .flatMap((line, index) => (line.startsWith('## ') ? index + 1 : []));
