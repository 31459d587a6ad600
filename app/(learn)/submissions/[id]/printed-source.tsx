/** The source on paper. The editor draws only the lines in view, so it would print a fragment. */
import { useMemo } from 'react';
import { visibleText } from '../../../../content/words/visible-text.ts';

export function PrintedSource({ source, leftOut }: { source: string; leftOut: number }) {
  const text = useMemo(() => numbered(source), [source]);
  return (
    <section className="hidden print:block">
      <h2 className="mb-2 break-after-avoid">Source</h2>
      <pre className="printed-source" translate="no">
        {text}
      </pre>
      {leftOut > 0 && <p>{leftOut.toLocaleString('en-GB')} more characters are not printed.</p>}
    </section>
  );
}

/** A verdict cites lines by number. */
function numbered(source: string): string {
  const lines = source.trimEnd().split(/\r\n|\r|\n/);
  const digits = String(lines.length).length;
  return lines.map((line, index) => `${String(index + 1).padStart(digits)}  ${visibleText(line)}`).join('\n');
}
