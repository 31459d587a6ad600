'use client';
/** A key's lines with their marks. They are editable if `onMark` is given. */
import { Check, CircleDashed, Circle } from 'lucide-react';
import { useId, type ReactNode } from 'react';
import type { Mark, Marks, Rubric } from '#content/prose/rubric.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { Status, type Tone } from '#ui/signs/status.tsx';
import { ProseText } from '../prose-text.tsx';
import { markNames, markOrder } from './marks.ts';

export interface RubricMarksProps {
  rubric: Rubric;
  marks: Marks;
  /** Omit it to make the marks read-only. */
  onMark?(line: string, mark: Mark): void;
  /** Marks can't be saved at the moment: the page is still loading, or the draft is closed. */
  disabled?: boolean;
  /** The line that the keyboard shortcuts mark. */
  current?: string | null;
  onCurrent?(line: string): void;
  /** Extra content below a line. */
  below?(line: string): ReactNode;
  /** For a page that shows the model answer elsewhere. */
  linesOnly?: boolean;
}

export function RubricMarks(props: RubricMarksProps) {
  const { rubric, marks, onMark, disabled = false, current = null, onCurrent, below } = props;
  return (
    <>
      {rubric.instructorsKey !== undefined && (
        <details open className="mb-4 border-b border-line pb-3">
          <summary className="text-13 font-medium">The instructor’s model answer</summary>
          <p className="rubric-line as-typed mt-2">{visibleText(rubric.instructorsKey)}</p>
        </details>
      )}
      <ol className="rubric">
        {rubric.lines.map((line, index) => (
          <li
            key={line.id}
            aria-current={current === line.id ? 'true' : undefined}
            onFocus={() => onCurrent?.(line.id)}
            data-line={line.id}
          >
            <span className="q-n" aria-hidden="true">
              {index + 1}
            </span>
            <div className="rubric-line">
              <ProseText text={line.text} />
            </div>
            {line.lookFor.length > 0 && (
              <ul className="look-for">
                {line.lookFor.map((what) => (
                  <li key={what}>{what}</li>
                ))}
              </ul>
            )}
            {onMark ? (
              <MarkChoice
                line={index + 1}
                mark={marks[line.id]}
                disabled={disabled}
                onMark={(mark) => onMark(line.id, mark)}
              />
            ) : (
              marks[line.id] && <MarkGiven mark={marks[line.id]!} />
            )}
            {below?.(line.id)}
          </li>
        ))}
      </ol>
      {!props.linesOnly && <ModelAnswer rubric={rubric} />}
    </>
  );
}

/** The model answer and the common mistakes, if the rubric has any. */
export function ModelAnswer({ rubric }: { rubric: Rubric }) {
  return (
    <>
      {rubric.model !== '' && (
        <>
          <h3 className="quiet-h">Model answer</h3>
          <div className="rubric-line">
            <ProseText text={rubric.model} />
          </div>
        </>
      )}
      {rubric.traps.length > 0 && (
        <>
          <h3 className="quiet-h">Tempting but wrong</h3>
          <ul className="look-for">
            {rubric.traps.map((trap) => (
              <li key={trap}>{trap}</li>
            ))}
          </ul>
        </>
      )}
    </>
  );
}

interface MarkChoiceProps {
  line: number;
  mark: Mark | undefined;
  disabled: boolean;
  onMark(mark: Mark): void;
}

function MarkChoice({ line, mark, disabled, onMark }: MarkChoiceProps) {
  const name = useId();
  return (
    <span className="segmented segmented-small" role="radiogroup" aria-label={`Line ${line}`}>
      {markOrder.map((each) => (
        <label key={each}>
          <input
            type="radio"
            className="sr-only"
            name={name}
            checked={mark === each}
            disabled={disabled}
            onChange={() => onMark(each)}
          />
          {markNames[each]}
        </label>
      ))}
    </span>
  );
}

const looks: Record<Mark, { tone: Tone; glyph: typeof Check }> = {
  met: { tone: 'held', glyph: Check },
  partly: { tone: 'caution', glyph: CircleDashed },
  missing: { tone: 'none', glyph: Circle },
};

const MarkGiven = ({ mark }: { mark: Mark }) => (
  <Status {...looks[mark]} small>
    {markNames[mark]}
  </Status>
);
