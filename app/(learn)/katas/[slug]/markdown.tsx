/**
 * Renders our own Markdown (prompts, hints, contracts) on the server. It allows no raw HTML, colours code with classes,
 * and puts headings below the page's own.
 */
import type { ReactElement } from 'react';
import ReactMarkdown, { type Components } from 'react-markdown';
import rehypeHighlight from 'rehype-highlight';
import remarkGfm from 'remark-gfm';
import { untranslated } from '../../../_ui/prose/untranslated.tsx';
import { PromptContents } from './prompt-contents.tsx';
import { rehypeContents } from './prompt-sections.ts';

const components: Components = {
  ...untranslated,
  h1: ({ children }) => <h2 className="prompt-title">{children}</h2>,
  h2: ({ children, id, tabIndex }) => (
    <h3 id={id} tabIndex={tabIndex}>
      {children}
    </h3>
  ),
  h3: ({ children }) => <h4>{children}</h4>,
  nav: ({ children }) => <PromptContents>{children}</PromptContents>,
};

interface MarkdownProps {
  text: string;
  /** Adds a table of contents. Use it once per page, because it gives the headings ids. */
  withContents?: boolean;
}

/**
 * Parsing and colouring a kata's texts costs more than the rest of its page. They are ours and few, so each is done
 * once.
 */
const rendered = new Map<string, ReactElement>();

export function Markdown({ text, withContents = false }: MarkdownProps): ReactElement {
  const key = `${withContents} ${text}`;
  const rehypePlugins = withContents ? [rehypeHighlight, rehypeContents] : [rehypeHighlight];
  const element =
    rendered.get(key) ?? ReactMarkdown({ children: text, remarkPlugins: [remarkGfm], rehypePlugins, components });
  rendered.set(key, element);
  return element;
}
