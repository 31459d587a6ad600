/**
 * Renders Markdown written by a learner or an instructor, and treats it as hostile. HTML appears as text, images are
 * dropped, links are spelt out and inactive, headings stay out of the page's outline, and characters that reorder or
 * hide text are made visible. A text with too much markup appears as it was typed.
 */
import type { ReactNode } from 'react';
import ReactMarkdown, { type Components } from 'react-markdown';
import remarkGfm from 'remark-gfm';
import { isConceptId, type ConceptId } from '#content/concepts/concept.ts';
import { conceptOf } from '#content/concepts/concepts.ts';
import { fitsMarkdownBudget } from '#content/kata-text/markdown-budget.ts';
import { piecesOf } from '#content/katas/outage-postmortem/citations.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { untranslated } from '../text/untranslated.tsx';

/** The parts of a Markdown tree node that are used here. */
interface Node {
  type: string;
  value?: string;
  children?: Node[];
  data?: { hName: string; hProperties: Record<string, string> };
}

/** Turns citations into elements, in text but not in code. */
function splitCitations(node: Node): Node[] {
  if (node.type === 'text' && node.value !== undefined)
    return piecesOf(node.value).map((piece): Node =>
      piece.kind === 'text'
        ? { type: 'text', value: piece.text }
        : { type: 'citation', children: [], data: { hName: 'cite', hProperties: { title: piece.concept } } },
    );
  if (node.children) node.children = node.children.flatMap(splitCitations);
  return [node];
}
const citations = () => (tree: Node) => void splitCitations(tree);

const asParagraph = ({ children }: { children?: ReactNode }) => (
  <p>
    <b>{children}</b>
  </p>
);

const components: Components = {
  ...untranslated,
  h1: asParagraph,
  h2: asParagraph,
  h3: asParagraph,
  h4: asParagraph,
  h5: asParagraph,
  h6: asParagraph,
  p: ({ children }) => <p dir="auto">{children}</p>,
  a: ({ children, href }) => (
    <>
      {children}
      {href && !href.startsWith('#') && children !== href && <span className="text-ink-3"> ({href})</span>}
    </>
  ),
  cite: ({ title }) => (title !== undefined && isConceptId(title) ? <Cite concept={title} /> : null),
};

export function ProseText({ text }: { text: string }) {
  const shown = visibleText(text);
  if (!fitsMarkdownBudget(shown)) return <AsTyped text={shown} />;
  return (
    <ReactMarkdown
      remarkPlugins={[remarkGfm, citations]}
      disallowedElements={['img', 'input']}
      unwrapDisallowed
      components={components}
    >
      {shown}
    </ReactMarkdown>
  );
}

const AsTyped = ({ text }: { text: string }) => (
  <>
    <p className="font-sans text-13 text-ink-3">This text is too complex to format, so it appears as typed.</p>
    <p className="as-typed">{text}</p>
  </>
);

/** A citation that a released version stored, shown as the concept's name. */
function Cite({ concept }: { concept: ConceptId }) {
  return (
    <span className="cite" data-concept={concept}>
      <span className="sr-only">cites </span>
      {conceptOf(concept).name}
    </span>
  );
}
