/** Turns a section into HTML that holds only what the allow-list has, and notes what that leaves out. Pure. */
import type { Element, ElementContent, Nodes as HtmlNodes, Root as HtmlRoot } from 'hast';
import { raw } from 'hast-util-raw';
import { sanitize } from 'hast-util-sanitize';
import type { Html, List, Nodes, RootContent } from 'mdast';
import { type Handlers, toHast } from 'mdast-util-to-hast';
import { VFile } from 'vfile';
import { allowedTags, allowList, strippedTags, tagAliases } from './allow-list.ts';
import type { Formula } from './formula-syntax.ts';
import type { Piece } from './pieces.ts';
import type { Section } from './sections.ts';
import { markupIn, type Tag } from './tags.ts';
import { descendants, firstLine, type TextNote, withoutComments } from './tree.ts';

export interface AllowedHtml {
  /** Links and pictures still have their author's addresses, and a formula is code of one of `formulaClasses`. */
  root: HtmlRoot;
  notes: TextNote[];
}

/** A fenced block of `math` has the first by itself. */
export const formulaClasses = { display: 'language-math', inline: 'language-math-inline' };

export function allowedHtml({ section, nodes }: Piece): AllowedHtml {
  const children = [...nodes, ...footnoteList(section)];
  const all = children.flatMap((node) => descendants(node));
  const written = all.filter((node) => node.type === 'html');
  const markup = markupIn(written);
  const convert = (tags: readonly Tag[]): HtmlRoot =>
    toHast({ type: 'root', children }, { handlers: { ...ownHandlers(section), html: htmlHandler(tags) } }) as HtmlRoot;

  const parsed = markup.length > 0 && isAffordable(markup, all) && parseTags(convert(markup));
  const root = parsed || convert([]);
  const sentence = 'the HTML from here to the next heading has too many tags, so it appears as typed. Keep fewer.';
  const notes = markup.length > 0 && !parsed ? [{ line: firstLine(written[0]!), sentence }] : [];
  fillPositions(root);
  settleTags(root, notes);
  return { root: sanitize(root, allowList) as HtmlRoot, notes };
}

const tagsMax = 3_000;
/** Later passes recurse once per level. */
const depthMax = 100;
const formattingTag = /^(?:b|big|code|em|font|i|nobr|s|small|strike|strong|tt|u)$/;

/**
 * The HTML parser reopens each unclosed formatting tag in every later block, though at most three equal ones. Only a
 * parser knows which are closed, so this counts them all.
 */
function isAffordable(tags: readonly Tag[], nodes: readonly Nodes[]): boolean {
  const formatting = tags.filter(({ isEnd, name }) => !isEnd && formattingTag.test(name));
  const alike = Map.groupBy(formatting, ({ name, isBare }, index) => (isBare ? name : index));
  const reopened = [...alike.values()].reduce((sum, { length }) => sum + Math.min(3, length), 0);
  const length = nodes.reduce((sum, node) => sum + ('value' in node ? node.value.length : 0), 0);
  return tags.length <= tagsMax && reopened * (tags.length + nodes.length) <= 2_000 + 3 * length;
}

/** Null if they nest too deeply. */
function parseTags(root: HtmlRoot): HtmlRoot | null {
  try {
    // Without a file, the result has no positions.
    const parsed = raw(root, { file: new VFile() }) as HtmlRoot;
    return isDeeperThan(parsed, depthMax) ? null : parsed;
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

const footnoteId = ({ text }: Section, number: string): string =>
  `note-${text.file?.replace('.md', '') ?? 'text'}-${number}`;

function footnoteList(section: Section): RootContent[] {
  const items = section.footnotes.map((number): List['children'][number] => ({
    ...section.text.footnotes.get(number)!,
    type: 'listItem',
    data: { hProperties: { id: footnoteId(section, number), value: number } },
  }));
  return items.length === 0 ? [] : [{ type: 'thematicBreak' }, { type: 'list', ordered: true, children: items }];
}

const element = (tagName: string, properties: Element['properties'], ...children: ElementContent[]): Element => ({
  type: 'element',
  tagName,
  properties,
  children,
});

const ownHandlers = (section: Section): Handlers => ({
  footnoteReference(_state, { identifier }: { identifier: string }) {
    const link = element(
      'a',
      { href: `#${footnoteId(section, identifier)}` },
      { type: 'text', value: `[${identifier}]` },
    );
    return element('sup', {}, link);
  },
  formula(_state, { value, isDisplay, position }: Formula) {
    const className = [formulaClasses[isDisplay ? 'display' : 'inline']];
    return { ...element('code', { className }, { type: 'text', value }), position };
  },
});

function htmlHandler(tags: readonly Tag[]): NonNullable<Handlers['html']> {
  const byNode = Map.groupBy(tags, ({ node }) => node);
  return (_state, node: Html, parent) => {
    const { position } = node;
    const html = withoutComments(node.value);
    if (html.trim() === '') return undefined;
    const starts = new Set(byNode.get(node)?.map(({ at }) => at));
    if (starts.size > 0)
      return {
        type: 'raw',
        value: html.replaceAll('<', (_sign, at: number) => (starts.has(at) ? '<' : '&lt;')),
        position,
      };
    const text = { type: 'text' as const, value: html, position };
    const isBlock = parent?.type === 'root' || parent?.type === 'blockquote';
    return isBlock ? { ...element('p', { className: ['as-typed'] }, text), position } : text;
  };
}

const isDeeperThan = (node: HtmlNodes, depth: number): boolean =>
  depth < 0 || ('children' in node && node.children.some((child) => isDeeperThan(child, depth - 1)));

/** The HTML parser gives some texts no position. Each begins where the node before it ends. */
function fillPositions(parent: HtmlRoot | Element, around = parent.position?.start): void {
  let point = around;
  for (const node of parent.children) {
    node.position ??= point && { start: point, end: point };
    if (node.type === 'element') fillPositions(node, node.position?.start);
    point = node.position?.end;
  }
}

/** Its author hid it from readers, as a comment would. */
const isHidden = ({ properties: { hidden, style } }: Element): boolean =>
  (hidden !== undefined && hidden !== false) || /display\s*:\s*none|visibility\s*:\s*hidden/i.test(String(style));

/** Gives each tag the form that the allow-list knows, or notes that the list will drop it. */
function settleTags(parent: HtmlRoot | Element, notes: TextNote[]): void {
  const note = (node: Element, sentence: string) => notes.push({ line: firstLine(node), sentence });
  parent.children = parent.children.flatMap((node): typeof parent.children => {
    if (node.type !== 'element') return [node];
    const { tagName, properties } = node;
    if (tagName === 'input' && properties.type === 'checkbox')
      return [{ type: 'text', value: properties.checked ? '[x]' : '[ ]' }];
    if (strippedTags.includes(tagName) || isHidden(node)) {
      const remedy = { svg: ' Save it as a file, and show that as a picture.', math: ' Write it between $ signs.' }[
        tagName
      ];
      note(node, `the HTML tag <${tagName}> and its content are not shown.${remedy ?? ''}`);
      return [];
    }
    node.tagName = tagAliases.get(tagName) ?? tagName;
    if (tagName === 'center') properties.align = 'center';
    if (!allowedTags.includes(node.tagName) && !['colgroup', 'col'].includes(tagName))
      note(node, `the HTML tag <${tagName}> is left out, and only its text is shown.`);
    else if (properties.style !== undefined) note(node, `the style of the HTML tag <${tagName}> is left out.`);
    settleTags(node, notes);
    return [node];
  }) as ElementContent[];
}

/** In reading order. */
export function elementsIn(node: HtmlNodes, found: Element[] = []): Element[] {
  if (node.type === 'element') found.push(node);
  if ('children' in node) for (const child of node.children) elementsIn(child, found);
  return found;
}

export const htmlText = (node: HtmlNodes): string =>
  node.type === 'text' ? node.value : 'children' in node ? node.children.map(htmlText).join('') : '';
