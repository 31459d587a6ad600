/** Explains why an execution ended before any rule was judged. Verdicts and runs share it. */
import { visibleText } from '../../../content/words/visible-text.ts';
import { Thrown } from './thrown.tsx';
import { type Ending, explainEnding, lineOf } from './words.ts';

export interface LineLinks {
  /** The current number of a line of the judged source; null if the line has been edited since. */
  lineNow(line: number): number | null;
  onReveal(line: number, column?: number): void;
}

export function EndingView({ ending, lineNow, onReveal }: { ending: Ending } & LineLinks) {
  const place = lineOf(ending);
  return (
    <>
      {ending.kind === 'crashed' ? (
        <Thrown error={ending.error} />
      ) : (
        <p className="explain mt-2">{explainEnding(ending)}</p>
      )}
      {place && <Place {...place} {...{ lineNow, onReveal }} />}
      {ending.kind === 'internal-error' && (
        <p className="mt-2 text-12 text-ink-3">
          Reference{' '}
          <span className="font-mono" translate="no">
            {ending.id}
          </span>
        </p>
      )}
    </>
  );
}

interface PlaceProps extends LineLinks {
  line?: number;
  column?: number;
  /** The learner's function, if the judge knows no line. */
  within?: string;
}

/** A link that reveals the line in the source, or else the function's name. Nothing if neither is known. */
export function Place({ line, column, within, lineNow, onReveal }: PlaceProps) {
  if (line === undefined)
    return within ? (
      <p className="mt-2 text-13 wrap-anywhere text-ink-2">
        In <code translate="no">{visibleText(within)}</code>.
      </p>
    ) : null;
  const now = lineNow(line);
  if (now === null) return <p className="mt-2 text-13 text-ink-2">On line {line}, which has been edited since.</p>;
  return (
    <p className="mt-2 text-13 text-ink-2">
      On{' '}
      <button type="button" className="line-link" onClick={() => onReveal(now, column)}>
        line {now}
        {column !== undefined && `, column ${column}`}
      </button>
      {now !== line && `, line ${line} when it was judged`}.
    </p>
  );
}
