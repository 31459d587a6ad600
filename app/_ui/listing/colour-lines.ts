/**
 * Syntax colours, line by line. A learner's source is coloured only in the browser: a crafted source can make the highlighter's regular
 * expressions slow.
 */
import { createLowlight, type LanguageFn } from 'lowlight';
import { languageTraits, type Language, type LanguageTraits } from '#contract/language/languages.ts';

export interface Token {
  text: string;
  className: string;
}

/** Each grammar is a download of its own, so a page fetches only those that it shows. */
const grammars: Record<LanguageTraits['grammar'], () => Promise<{ default: LanguageFn }>> = {
  typescript: () => import('highlight.js/lib/languages/typescript'),
  python: () => import('highlight.js/lib/languages/python'),
  go: () => import('highlight.js/lib/languages/go'),
};
const lowlight = createLowlight();
type Nodes = ReturnType<typeof lowlight.highlight>['children'];

const tokensOf = (nodes: Nodes, className: string): Token[] =>
  nodes.flatMap((node) => {
    if (node.type === 'text') return [{ text: node.value, className }];
    return node.type === 'element' ? tokensOf(node.children, [node.properties['className']].flat().join(' ')) : [];
  });

export async function colourLines(lines: readonly string[], language: Language): Promise<Token[][]> {
  const { grammar } = languageTraits[language];
  if (!lowlight.registered(grammar)) lowlight.register(grammar, (await grammars[grammar]()).default);
  const tree = lowlight.highlight(grammar, lines.join('\n'));
  const coloured: Token[][] = [[]];
  for (const { text, className } of tokensOf(tree.children, ''))
    text.split('\n').forEach((part, index) => {
      if (index > 0) coloured.push([]);
      if (part !== '') coloured.at(-1)!.push({ text: part, className });
    });
  return coloured;
}
