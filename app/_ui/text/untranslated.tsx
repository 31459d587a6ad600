/** Markdown's code and quotations, marked so that a browser's translator leaves them as they were written. */
import type { Components } from 'react-markdown';

export const untranslated: Components = {
  pre: ({ children }) => (
    <pre tabIndex={0} translate="no">
      {children}
    </pre>
  ),
  code: ({ children, className }) => (
    <code className={className} translate="no">
      {children}
    </code>
  ),
  blockquote: ({ children, dir }) => (
    <blockquote dir={dir} translate="no">
      {children}
    </blockquote>
  ),
};
