'use client';
/**
 * A fixed-height line under the editor. It reports formatting results, problems that block work, and missing exports.
 */
import { Info } from 'lucide-react';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { byteLength } from '#contract/text/codec.ts';
import { describeFormat } from '#ui/editor/checks/format-report.ts';
import { describeContract, describeTypes } from '#ui/editor/checks/type-state.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import type { Solution } from './use-solution.ts';

export function TypesLine({ solution }: { solution: Solution }) {
  const contract = describeContract(solution.language, solution.types);
  const differing = solution.types.kind === 'ready' ? solution.types.contract : [];
  const details = differing.flatMap((problem) =>
    problem.kind === 'differs' ? [`${problem.name}: ${problem.message}`] : [],
  );
  const format = solution.format && !solution.pasteRefusal ? describeFormat(solution.format) : null;
  const obstacle = obstacleTo(solution);
  return (
    <p className="pane-foot types-line" role="status" title={details.join('\n') || undefined}>
      {(format || obstacle || contract) && <Info {...smallIcon} />}
      <span className="line-clamp-2">
        {format ? (
          <span className={format.problem ? 'text-ochre' : undefined}>{format.words}</span>
        ) : obstacle ? (
          <span className="text-ochre">{obstacle}</span>
        ) : (
          <>
            <span className="wide:hidden">{describeTypes(solution.language, solution.types)}. </span>
            {contract && <span className="text-ochre">{contract}</span>}
          </>
        )}
      </span>
    </p>
  );
}

function obstacleTo({ pasteRefusal, source, draft }: Solution): string | null {
  if (pasteRefusal) return pasteRefusal;
  const bytes = byteLength(source ?? '');
  if (bytes > sourceLimitBytes)
    return `Your code is ${(bytes / 1024).toFixed(1)} KiB, over the ${sourceLimitBytes / 1024} KiB submission limit. A deadline submits the last saved version that fitted.`;
  if (draft.recovered && draft.sync.kind !== 'diverged') return 'Restored unsaved changes from this browser.';
  return null;
}
