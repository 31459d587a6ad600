/** Says that an assignment's points rest on a regrade's result, and not on the verdict below. */
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { AssignmentResult } from '#domain/work/history/regraded-results.ts';
import { AuthorText } from '#ui/text/with-code.tsx';

/** `kataTitle` names an assignment without a title. */
export const RegradedResults = ({ results, kataTitle }: { results: readonly AssignmentResult[]; kataTitle: string }) =>
  results.map((result) => {
    const { id, title, effect, version, excluded, ruleTitle, message } = result;
    return (
      <div
        key={id}
        className={`note mt-4 grid max-w-[52rem] gap-1 wrap-anywhere ${effect === 'lowers' ? 'note-ochre' : ''}`}
      >
        <p>
          <b>
            Regraded for <bdi>{visibleText(title ?? kataTitle)}</bdi>: {outcomeWords(result)}.
          </b>{' '}
          An instructor had everyone’s work judged by{' '}
          {version === null ? 'a newer suite' : `version ${version} of the kata`}
          {excluded > 0 && `, without ${counted(excluded, 'rule')} that the task never stated`}. That result gives this
          assignment’s points, and the verdict below stands for everything else.
        </p>
        {(ruleTitle ?? message) !== null && (
          <p>
            {ruleTitle !== null && (
              <>
                It breaks the rule “<AuthorText>{ruleTitle}</AuthorText>”.{' '}
              </>
            )}
            {message !== null && <AuthorText>{message}</AuthorText>}
          </p>
        )}
      </div>
    );
  });

function outcomeWords({ outcome, held, partial }: AssignmentResult): string {
  if (outcome === 'passed') return 'it passes';
  const failure = outcome === 'exhausted' ? 'it exceeds a limit' : 'it does not pass';
  return partial ? `${failure}, and ${counted(held, 'stage earns', 'stages earn')} a share` : failure;
}
