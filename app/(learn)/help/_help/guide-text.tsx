/** Renders a page of the manual from its Markdown. Server only. */
import type { ReactElement } from 'react';
import ReactMarkdown, { type Components, type ExtraProps } from 'react-markdown';
import remarkGfm from 'remark-gfm';
import { readGuide } from '../../../_server/help/read-guide.ts';
import { Link } from '../../../_ui/link.tsx';
import { untranslated } from '../../../_ui/prose/untranslated.tsx';
import { anchorOf, downloadTarget, linkTarget, type Guide } from './guides.ts';

type Element = NonNullable<ExtraProps['node']>;

const textOf = ({ children }: Element): string =>
  children.map((child) => (child.type === 'element' ? textOf(child) : child.value)).join('');

const components: Components = {
  ...untranslated,
  h2: ({ node, children }) => <h2 id={anchorOf(textOf(node!))}>{children}</h2>,
  h3: ({ node, children }) => <h3 id={anchorOf(textOf(node!))}>{children}</h3>,
  a: ({ href = '', children }) => {
    const file = downloadTarget(href);
    if (file !== undefined)
      return (
        <a href={file} download>
          {children}
        </a>
      );
    const target = linkTarget(href);
    return target === null ? children : <Link href={target}>{children}</Link>;
  },
};

export async function renderGuide(guide: Guide): Promise<ReactElement> {
  return ReactMarkdown({ children: await readGuide(guide), remarkPlugins: [remarkGfm], components });
}
