/** Turns the HTML of a kata's text into elements. It colours code with classes, and puts headings below the page's own. */
import type { Element, Root } from 'hast';
import { type Components, toJsxRuntime } from 'hast-util-to-jsx-runtime';
import {
  Children,
  cloneElement,
  type ComponentProps,
  Fragment,
  isValidElement,
  type ReactElement,
  type ReactNode,
} from 'react';
import { jsx, jsxs } from 'react/jsx-runtime';
import rehypeHighlight from 'rehype-highlight';
import { unified } from 'unified';
import { elementsIn, htmlText } from '#content/kata-text/allowed-html.ts';
import type { Section } from '#content/kata-text/sections.ts';
import { untranslated } from '../text/untranslated.tsx';
import { FormulaStyles } from './formula-styles.tsx';

// Next refuses to bundle it for a server component, so Node loads it.
const { renderToStaticMarkup } = await import(/* turbopackIgnore: true */ 'react-dom/server');

const highlighter = unified().use(rehypeHighlight).freeze();

const maybeFormula = (Tag: 'span' | 'div') =>
  function MaybeFormula({ node, ...props }: ComponentProps<'span' | 'div'> & { node?: Element | undefined }) {
    const __html = node?.data?.typeset;
    if (__html === undefined) return <Tag {...(props as object)} />;
    return <Tag className="formula" translate="no" dangerouslySetInnerHTML={{ __html }} />;
  };

const components = { ...untranslated, span: maybeFormula('span'), div: maybeFormula('div') } as Partial<Components>;

const headings: Record<string, string> = { h1: 'h3', h2: 'h3', h3: 'h4', h4: 'h5', h5: 'h6' };

/** `root` was made from the section. */
export function toElements(root: Root, { text }: Section, key?: number): ReactElement {
  const isOurs = text.file === null;
  const elements = elementsIn(root);
  for (const element of elements) {
    element.tagName = headings[element.tagName] ?? element.tagName;
    if (element.tagName === 'table' && !isOurs) element.properties.className = ['wrap-anywhere'];
    if (element.tagName === 'code' && !isOurs && !isCheapToColour(element)) delete element.properties.className;
  }
  const whole = toJsxRuntime(highlighter.runSync(root) as Root, {
    Fragment,
    jsx,
    jsxs,
    components,
    passNode: true,
  }) as Block;
  // The line breaks between blocks show nothing.
  const blocks = Children.toArray(whole.props.children).filter((block) => typeof block !== 'string' || block !== '\n');
  return (
    <Fragment key={key}>
      {blocks.map((block) => (isValidElement<Block['props']>(block) ? flattened(block) : block))}
      {elements.some(({ data }) => data?.typeset !== undefined) && <FormulaStyles />}
    </Fragment>
  );
}

const grammars = /^language-(ts|typescript|js|javascript|py|python|go|json)$/;
/** The highlighter's patterns take quadratic time on odd code. */
const colouredMax = { block: 4000, line: 200 };

function isCheapToColour(code: Element): boolean {
  const text = htmlText(code);
  const isShort =
    text.length <= colouredMax.block && text.split('\n').every(({ length }) => length <= colouredMax.line);
  return isShort && grammars.test(String(code.properties.className));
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
