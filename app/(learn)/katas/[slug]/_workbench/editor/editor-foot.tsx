'use client';
/**
 * The editor's status line: caret position, length of the counted function, vim mode, language service state and, after
 * a Tab, how to leave the editor.
 */
import type { Ref } from 'react';
import type { Kata, LineLimit } from '#content/kata-definition/kata.ts';
import type { LineCount } from '#content/source/line-count.ts';
import { limitedFunctionIn } from '#content/source/line-limit.ts';
import { describeTypes } from '#ui/editor/checks/type-state.ts';
import { useLineCount } from '#ui/editor/checks/use-line-count.ts';
import type { Solution } from './use-solution.ts';

interface EditorFootProps {
  solution: Solution;
  kata: Kata;
  /** For the element that vim fills with its mode and command line. */
  vimRef: Ref<HTMLSpanElement>;
}

export function EditorFoot({ solution, kata, vimRef }: EditorFootProps) {
  const { cursor, types, tab } = solution;
  const stated = kata.lineLimit;
  const limit = stated && { ...stated, function: limitedFunctionIn(solution.language, stated) };
  const count = useLineCount(limit?.function ?? null, solution.language, solution.source);
  return (
    <div className="pane-foot editor-foot">
      <span className="whitespace-nowrap">
        Ln {cursor.line}, Col {cursor.column}
      </span>
      {limit && <Lines limit={limit} count={types.lines ?? count} />}
      <span ref={vimRef} className="vim-status" translate="no" />
      <span className="flex-1 truncate text-right max-wide:invisible" data-types={types.kind}>
        {describeTypes(solution.language, types)}
      </span>
      <span className="tab-hint" role="status">
        {tab !== 'indents' && (
          <>
            <kbd translate="no">Ctrl M</kbd> {tab === 'kept' ? 'lets Tab leave the editor' : 'lets Tab indent again'}
          </>
        )}
      </span>
    </div>
  );
}

/** "27 of 29 lines", counted as the judge does. */
function Lines({ limit, count }: { limit: LineLimit; count: LineCount | null }) {
  const linesMax = limit.under - 1;
  const over = count?.kind === 'counted' && count.lines > linesMax;
  const words =
    count?.kind === 'counted'
      ? `${count.lines} of ${linesMax} lines`
      : count?.kind === 'absent'
        ? `no ${limit.function}`
        : `– of ${linesMax} lines`;
  return (
    <span
      className={`whitespace-nowrap ${over ? 'text-ochre' : ''}`}
      title={`Keep ${limit.function} under ${limit.under} lines after formatting, not counting blank lines and comments`}
      data-lines={count?.kind === 'counted' ? count.lines : (count?.kind ?? 'waiting')}
    >
      {words}
    </span>
  );
}
