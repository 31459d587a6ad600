/**
 * Writes a kata's texts as Markdown again, for an editor or a terminal. It starts from the HTML that a page would show,
 * so comments and hidden elements stay out here too. Pure.
 */
import type { Element } from 'hast';
import { defaultHandlers, type Handle, toMdast } from 'hast-util-to-mdast';
import type { Root, RootContent } from 'mdast';
import remarkGfm from 'remark-gfm';
import remarkStringify from 'remark-stringify';
import { unified } from 'unified';
import { spellCode, type Vocabulary } from '#contract/language/vocabulary.ts';
import { visibleProse } from '../words/visible-text.ts';
import { allowedHtml, formulaClasses, htmlText } from './allowed-html.ts';
import { type Piece, wholePiece } from './pieces.ts';
import type { Outline } from './prompt-outline.ts';
import { descendants } from './tree.ts';

const writer = unified().use(remarkStringify, { bullet: '-', emphasis: '_' }).use(remarkGfm, { tablePipeAlign: false });

const html = (value: string): RootContent => ({ type: 'html', value });

const hasClass = ({ properties }: Element, name: string): boolean => [properties.className].flat().includes(name);

/** Markdown has no form for these tags, and without them a power would change and a spoiler lie open. */
const keptTag: Handle = (state, node) => [html(`<${node.tagName}>`), ...state.all(node), html(`</${node.tagName}>`)];

const code: Handle = (state, node) => {
  if (hasClass(node, formulaClasses.inline)) return html(`$${htmlText(node)}$`);
  return hasClass(node, formulaClasses.display) ? html(`$$${htmlText(node)}$$`) : defaultHandlers.code(state, node);
};

/** A link to a place on the site would lead nowhere. */
const link: Handle = (state, node) =>
  /^[#/]/.test(String(node.properties.href ?? '#')) ? state.all(node) : defaultHandlers.a(state, node);

const handlers = { code, a: link, sub: keptTag, sup: keptTag, details: keptTag, summary: keptTag };

/** `spelling` is for code spans. */
export function plainMarkdown(piece: Piece, spelling: Vocabulary): string {
  const tree = toMdast(allowedHtml(piece).root, { handlers }) as Root;
  for (const node of descendants(tree)) if (node.type === 'inlineCode') node.value = spellCode(node.value, spelling);
  return visibleProse(writer.stringify(tree)).trim();
}

/** The whole task, with its fine print. */
export function taskMarkdown({ title, short, folds }: Outline, spelling: Vocabulary): string {
  const written = (sections: Outline['short']): string[] =>
    sections.map((section) => plainMarkdown(wholePiece(section), spelling));
  return `${[`# ${title}`, ...written(short), '## Fine print', ...written(folds)].filter(Boolean).join('\n\n')}\n`;
}
