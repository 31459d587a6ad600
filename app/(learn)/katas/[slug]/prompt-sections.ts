/** Finds a prompt's sections in the parsed Markdown, so that a `##` inside a code block is not mistaken for one. */

/** The parts of a syntax tree node (hast) that are used here. */
interface TreeNode {
  type: string;
  tagName?: string;
  value?: string;
  properties?: Record<string, unknown>;
  children?: TreeNode[];
}

const element = (tagName: string, children: TreeNode[], properties = {}): TreeNode => ({
  type: 'element',
  tagName,
  properties,
  children,
});

/**
 * A rehype plugin that makes every `##` heading a focus target and inserts a `nav` of links before the first one, so
 * the task still comes first. A prompt with fewer than two sections gets no table of contents.
 */
export const rehypeContents =
  () =>
  ({ children = [] }: TreeNode): void => {
    const headings = children.filter(({ tagName }) => tagName === 'h2');
    if (headings.length < 2) return;
    const items = headings.map((heading, index) => {
      const id = `prompt-section-${index + 1}`;
      heading.properties = { id, tabIndex: -1 };
      return element('li', [element('a', structuredClone(heading.children ?? []), { href: `#${id}` })]);
    });
    children.splice(children.indexOf(headings[0]!), 0, element('nav', [element('ul', items)]));
  };
