/**
 * Renders our own Markdown (prompts, hints, contracts) on the server. It drops raw HTML, markers included, colours code
 * with classes, and puts headings below the page's own.
 */
import { Children, cloneElement, isValidElement, type ReactElement, type ReactNode } from 'react';
import ReactMarkdown, { type Components } from 'react-markdown';
import rehypeHighlight from 'rehype-highlight';
import remarkGfm from 'remark-gfm';
import { untranslated } from '#ui/text/untranslated.tsx';
import { remarkRuleAnchors } from './rule-anchors.ts';

// Next refuses to bundle it for a server component, so Node loads it.
const { renderToStaticMarkup } = await import(/* turbopackIgnore: true */ 'react-dom/server');

const components: Components = {
  ...untranslated,
  h2: ({ children }) => <h3>{children}</h3>,
  h3: ({ children }) => <h4>{children}</h4>,
};

interface MarkdownProps {
  text: string;
  /** The rules whose links lead into this text. */
  anchors?: readonly string[];
}

/**
 * Parsing and colouring a kata's texts costs more than the rest of its page. They are ours and few, so each is done
 * once.
 */
const rendered = new Map<string, ReactElement>();

export function Markdown({ text, anchors = [] }: MarkdownProps): ReactElement {
  const key = `${anchors.join()} ${text}`;
  const element = rendered.get(key) ?? render(text, anchors);
  rendered.set(key, element);
  return element;
}

function render(text: string, anchors: readonly string[]): ReactElement {
  const plugins = { remarkPlugins: [remarkGfm, remarkRuleAnchors(anchors)], rehypePlugins: [rehypeHighlight] };
  const whole = ReactMarkdown({ children: text, ...plugins, components, skipHtml: true }) as Block;
  // The line breaks between blocks show nothing.
  const blocks = Children.toArray(whole.props.children).filter((block) => block !== '\n');
  return <>{blocks.map((block) => (isValidElement<Block['props']>(block) ? flattened(block) : block))}</>;
}

type Block = ReactElement<{ children?: ReactNode; dangerouslySetInnerHTML?: { __html: string } }>;

/**
 * Replaces a block's content with its HTML. For each page, React would otherwise send, parse and render every word of
 * code as an element.
 */
function flattened(block: Block): Block {
  const plain = typeof block.type === 'function' ? (block.type as (props: object) => Block)(block.props) : block;
  const { children } = plain.props;
  if (children === undefined || typeof children === 'string') return cloneElement(plain, { key: block.key });
  const dangerouslySetInnerHTML = { __html: renderToStaticMarkup(children) };
  return cloneElement(plain, { key: block.key, children: undefined, dangerouslySetInnerHTML });
}
