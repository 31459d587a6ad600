/** Explains why an execution ended before any rule was judged. Verdicts and runs share it. */
import { visibleText } from '#content/words/visible-text.ts';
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
      {place && <Place {...place} lineNow={lineNow} onReveal={onReveal} />}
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
  /** The learner's function, if the judge knows no statement. A line is then the function's first. */
  within?: string;
}

/** The function's name, and a link that reveals the line in the source. Nothing if neither is known. */
export function Place({ line, column, within, lineNow, onReveal }: PlaceProps) {
  const className = 'mt-2 text-13 wrap-anywhere text-ink-2';
  const name = within ? <code translate="no">{visibleText(within)}</code> : null;
  const now = line === undefined ? null : lineNow(line);
  if (now === null) {
    if (name) return <p className={className}>In {name}.</p>;
    return line === undefined ? null : <p className={className}>On line {line}, which has been edited since.</p>;
  }
  return (
    <p className={className}>
      {name ? <>In {name}, which starts on</> : 'On'}{' '}
      <button type="button" className="line-link" onClick={() => onReveal(now, column)}>
        line {now}
        {column !== undefined && `, column ${column}`}
      </button>
      {now !== line && `, line ${line} when it was judged`}.
    </p>
  );
}

/** What a submission threw. A Python traceback has a line per call, so line breaks and indentation stay. */
export const Thrown = ({ error }: { error: string }) => (
  <p className="explain mt-2 font-mono text-13 whitespace-pre-wrap" translate="no">
    {visibleText(error)}
  </p>
);
