/** Reduces a page's HTML to what a test compares: its words and its links. */
import { type DefaultTreeAdapterTypes as Tree, parseFragment } from 'parse5';

export interface PageText {
  html: string;
  /** All the words, with single spaces. */
  text: string;
  /** The words of each element with this tag, such as `tr`, `li` or `button`. */
  each: (tag: string) => string[];
  /** The targets of all links. */
  targets: string[];
  /** The targets of the links with exactly these words. */
  targetsOf: (words: string) => string[];
  /** Each `dt` with its `dd`. If a term repeats, the first one counts. */
  facts: () => Record<string, string | undefined>;
  /** The values of the checked inputs. */
  checked: () => string[];
}

const unread = new Set(['script', 'style']);
/** These may stand inside a word, or right before punctuation. */
const inline = new Set(['a', 'abbr', 'b', 'bdi', 'code', 'em', 'i', 'kbd', 'span', 'strong', 'time']);

function rawText(node: Tree.Node): string {
  if ('value' in node) return node.value;
  if (!('childNodes' in node) || unread.has(node.nodeName)) return '';
  const inside = node.childNodes.map(rawText).join('');
  return inline.has(node.nodeName) ? inside : ` ${inside} `;
}

const wordsOf = (node: Tree.Node): string => rawText(node).replace(/\s+/g, ' ').trim();

const elementsIn = (parent: Tree.ParentNode): Tree.Element[] =>
  parent.childNodes.flatMap((node) => ('tagName' in node ? [node, ...elementsIn(node)] : []));

const attributeOf = ({ attrs }: Tree.Element, wanted: string): string | undefined =>
  attrs.find(({ name }) => name === wanted)?.value;

export function pageTextOf(html: string): PageText {
  const page = parseFragment(html);
  const tagged = (tag: string): Tree.Element[] => elementsIn(page).filter(({ tagName }) => tagName === tag);
  return {
    html,
    text: wordsOf(page),
    each: (tag) => tagged(tag).map(wordsOf),
    targets: tagged('a').flatMap((link) => attributeOf(link, 'href') ?? []),
    targetsOf: (words) =>
      tagged('a')
        .filter((link) => wordsOf(link) === words)
        .flatMap((link) => attributeOf(link, 'href') ?? []),
    facts: () => {
      const values = tagged('dd').map(wordsOf);
      const pairs = tagged('dt').map((term, index) => [wordsOf(term), values[index]] as const);
      return Object.fromEntries(pairs.toReversed());
    },
    checked: () =>
      tagged('input')
        .filter((input) => attributeOf(input, 'checked') !== undefined)
        .flatMap((input) => attributeOf(input, 'value') ?? []),
  };
}
