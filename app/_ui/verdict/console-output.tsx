/** What the submission printed, as plain text. */
import { visibleText } from '#content/words/visible-text.ts';

export function ConsoleOutput({ output }: { output: string }) {
  if (output === '') return null;
  return (
    <>
      <h3 className="quiet-h">Console</h3>
      <pre className="console" tabIndex={0} role="region" aria-label="Console" translate="no">
        {visibleText(output)}
      </pre>
    </>
  );
}
