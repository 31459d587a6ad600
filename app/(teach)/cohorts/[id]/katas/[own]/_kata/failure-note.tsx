/** How a version's suite failed on somebody's code, and what mends it. */
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { SuiteFailure } from '#domain/work/own-kata/use.ts';
import { Link } from '#ui/controls/link.tsx';

/** `address` is the kata's page. */
export function FailureNote(props: SuiteFailure & { address: string }) {
  const { version, isNewest, failure, waiting, example, address } = props;
  return (
    <div className="note note-ochre mt-4 grid gap-1 wrap-anywhere">
      <p className="font-medium">
        In version {version}, suite.ts failed{failure.line !== undefined && ` at line ${failure.line}`}:
      </p>
      <p dir="ltr" translate="no" className="font-mono whitespace-pre-wrap">
        {visibleText(failure.message)}
      </p>
      <p>
        {example && (
          <>
            <Link href={`/submissions/${example}`} className="underline">
              {counted(waiting, 'submission waits', 'submissions wait')}
            </Link>{' '}
            for a verdict.{' '}
          </>
        )}
        {isNewest ? (
          'Upload a mended suite.ts with the same kata.json, and it judges any waiting work by itself. Then regrade, because work that had already broken a rule may lack a stage.'
        ) : (
          <>
            This work was written for an earlier contract, so later versions can’t judge it.{' '}
            <a href={`${address}/folder.zip?version=${version}`} download className="underline">
              Download version {version}
            </a>
            , mend its suite.ts and upload it. Then upload your newest folder again.
          </>
        )}
      </p>
    </div>
  );
}
