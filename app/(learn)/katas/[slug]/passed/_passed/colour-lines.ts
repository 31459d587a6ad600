/**
 * Syntax colours, line by line. It runs in the browser only: a crafted source can make the highlighter's regular
 * expressions slow.
 */
import typescript from 'highlight.js/lib/languages/typescript';
import { createLowlight, type LanguageFn } from 'lowlight';
import { languageRecords, type Language, type LanguageRecord } from '../../../../../../contract/languages.ts';

export interface Token {
  text: string;
  className: string;
}

const grammars: Record<LanguageRecord['grammar'], LanguageFn> = { typescript };
const lowlight = createLowlight(grammars);
type Nodes = ReturnType<typeof lowlight.highlight>['children'];

const tokensOf = (nodes: Nodes, className: string): Token[] =>
  nodes.flatMap((node) => {
    if (node.type === 'text') return [{ text: node.value, className }];
    return node.type === 'element' ? tokensOf(node.children, [node.properties['className']].flat().join(' ')) : [];
  });

export function colourLines(lines: readonly string[], language: Language): Token[][] {
  const tree = lowlight.highlight(languageRecords[language].grammar, lines.join('\n'));
  const coloured: Token[][] = [[]];
  for (const { text, className } of tokensOf(tree.children, ''))
    text.split('\n').forEach((part, index) => {
      if (index > 0) coloured.push([]);
      if (part !== '') coloured.at(-1)!.push({ text: part, className });
    });
  return coloured;
}
