/** Syntax colours, line by line. It runs in the browser only: a crafted source can make the highlighter's regular expressions slow. */
import typescript from 'highlight.js/lib/languages/typescript';
import { createLowlight } from 'lowlight';

export interface Token {
  text: string;
  className: string;
}

const lowlight = createLowlight({ typescript });
type Nodes = ReturnType<typeof lowlight.highlight>['children'];

const tokensOf = (nodes: Nodes, className: string): Token[] =>
  nodes.flatMap((node) => {
    if (node.type === 'text') return [{ text: node.value, className }];
    return node.type === 'element' ? tokensOf(node.children, [node.properties['className']].flat().join(' ')) : [];
  });

/** TypeScript's grammar covers JavaScript too. */
export function colourLines(lines: readonly string[]): Token[][] {
  const coloured: Token[][] = [[]];
  for (const { text, className } of tokensOf(lowlight.highlight('typescript', lines.join('\n')).children, ''))
    text.split('\n').forEach((part, index) => {
      if (index > 0) coloured.push([]);
      if (part !== '') coloured.at(-1)!.push({ text: part, className });
    });
  return coloured;
}
