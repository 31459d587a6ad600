/**
 * Renders our own Markdown (prompts, hints, contracts) on the server. It allows no raw HTML, colours code with classes,
 * and puts headings below the page's own.
 */
import { Children, cloneElement, isValidElement, type ReactElement, type ReactNode } from 'react';
import ReactMarkdown, { type Components } from 'react-markdown';
import rehypeHighlight from 'rehype-highlight';
import remarkGfm from 'remark-gfm';
import { untranslated } from '../../../_ui/prose/untranslated.tsx';
import { PromptContents } from './prompt-contents.tsx';
import { rehypeContents } from './prompt-sections.ts';

// Next refuses to bundle it for a server component, so Node loads it.
const { renderToStaticMarkup } = await import(/* turbopackIgnore: true */ 'react-dom/server');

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
  const element = rendered.get(key) ?? render(text, withContents);
  rendered.set(key, element);
  return element;
}

function render(text: string, withContents: boolean): ReactElement {
  const rehypePlugins = withContents ? [rehypeHighlight, rehypeContents] : [rehypeHighlight];
  const whole = ReactMarkdown({ children: text, remarkPlugins: [remarkGfm], rehypePlugins, components }) as Block;
  // The line breaks between blocks show nothing.
  const blocks = Children.toArray(whole.props.children).filter((block) => block !== '\n');
  return <>{blocks.map((block) => (isValidElement<Block['props']>(block) ? flattened(block) : block))}</>;
}

type Block = ReactElement<{ children?: ReactNode; dangerouslySetInnerHTML?: { __html: string } }>;

/**
 * Replaces a block's content with its HTML. For each page, React would otherwise send, parse and render every word of
 * code as an element. The table of contents stays as it is, because it handles clicks.
 */
function flattened(block: Block): Block {
  if (block.type === components.nav) return block;
  const plain = typeof block.type === 'function' ? (block.type as (props: object) => Block)(block.props) : block;
  const { children } = plain.props;
  if (children === undefined || typeof children === 'string') return cloneElement(plain, { key: block.key });
  const dangerouslySetInnerHTML = { __html: renderToStaticMarkup(children) };
  return cloneElement(plain, { key: block.key, children: undefined, dangerouslySetInnerHTML });
}
