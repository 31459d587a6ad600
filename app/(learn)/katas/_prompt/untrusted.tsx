/** What an own kata's Markdown may do. It runs nothing, fetches nothing, and costs the server little. */
import type { Nodes } from 'mdast';
import type { Components } from 'react-markdown';
import { fitsMarkdownBudget } from '#ui/prose/markdown-budget.ts';

/** A file's 64 KiB, and room for a title and for longer names in other languages. */
const lengthMax = 80_000;

export const isCheapToParse = (text: string): boolean => fitsMarkdownBudget(text, lengthMax);

const grammars = ['ts', 'typescript', 'js', 'javascript', 'py', 'python', 'go', 'json'];
/** The highlighter's patterns take quadratic time on odd code. */
const colouredMax = { block: 4000, line: 200 };

/** A remark plugin that leaves long code, and code in other languages, uncoloured. */
export const remarkCheapColours = () => limitColours;

function limitColours(node: Nodes): void {
  if ('children' in node) for (const child of node.children) limitColours(child);
  if (node.type !== 'code') return;
  const isShort =
    node.value.length <= colouredMax.block && node.value.split('\n').every(({ length }) => length <= colouredMax.line);
  if (!isShort || !grammars.includes(node.lang ?? '')) node.lang = null;
}

/** Browsers read `/\host` as `//host`. */
const isOnSite = (href: string): boolean => /^(#|\/[a-z])/.test(href);

export const untrustedComponents: Components = {
  h1: ({ children }) => <h3>{children}</h3>,
  img: ({ alt }) => <span>{alt}</span>,
  input: ({ checked }) => <span>{checked ? '[x]' : '[ ]'}</span>,
  table: ({ children }) => <table className="wrap-anywhere">{children}</table>,
  a({ href = '', id, children }) {
    if (isOnSite(href))
      return (
        <a href={href} id={id}>
          {children}
        </a>
      );
    if (!/^https?:\/\//i.test(href)) return <span>{children}</span>;
    // A new tab keeps the attempt open, and the title shows where the link really leads.
    return (
      <a href={href} title={href} target="_blank" rel="noopener noreferrer nofollow">
        {children}
      </a>
    );
  },
};
