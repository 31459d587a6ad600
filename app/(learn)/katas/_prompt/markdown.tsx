/**
 * Renders a kata's Markdown (prompts, hints, contracts) on the server. It drops raw HTML, markers included, colours code
 * with classes, and puts headings below the page's own.
 */
import { Children, cloneElement, isValidElement, type ReactElement, type ReactNode } from 'react';
import ReactMarkdown, { type Components } from 'react-markdown';
import rehypeHighlight from 'rehype-highlight';
import remarkGfm from 'remark-gfm';
import { AsTyped } from '#ui/prose/prose-text.tsx';
import { untranslated } from '#ui/text/untranslated.tsx';
import { remarkRuleAnchors } from './rule-anchors.ts';
import { textMemo } from './text-memo.ts';
import { isCheapToParse, remarkCheapColours, untrustedComponents } from './untrusted.tsx';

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
  /** Set for a cohort's own kata. The text must have been through `visibleText`. */
  untrusted?: boolean;
}

/** Parsing and colouring a kata's texts costs more than the rest of its page, so each is done once. */
const rendered = textMemo<ReactElement>();

export const Markdown = ({ text, anchors = [], untrusted = false }: MarkdownProps): ReactElement =>
  rendered(`${untrusted} ${anchors.join()} ${text}`, () => render(text, anchors, untrusted));

function render(text: string, anchors: readonly string[], untrusted: boolean): ReactElement {
  if (untrusted && !isCheapToParse(text)) return <AsTyped text={text} />;
  const whole = ReactMarkdown({
    children: text,
    remarkPlugins: [remarkGfm, remarkRuleAnchors(anchors), ...(untrusted ? [remarkCheapColours] : [])],
    rehypePlugins: [rehypeHighlight],
    components: untrusted ? { ...components, ...untrustedComponents } : components,
    skipHtml: true,
  }) as Block;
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
