/** What the learner is stuck on: the rule, the shortest execution that breaks it, and the line of code at fault. */
import { Example } from '#app/(teach)/cohorts/_panel/example.tsx';
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import { stuckThresholds } from '#content/trouble/stuck-thresholds.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { placePath } from '#contract/teaching/conversation.ts';
import type { Trouble } from '#server/summaries/learner/trouble.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { shownSource } from '#ui/history/shown-source.ts';
import { Listing } from '#ui/listing/listing.tsx';
import { AuthorText, WithCode } from '#ui/text/with-code.tsx';

interface TroubleViewProps {
  trouble: Trouble;
  /** Its kata's. */
  title: string;
  /** The cohort whose rule pages to link to. Null for the learner, who cannot open them. */
  cohort: string | null;
}

export function TroubleView({ trouble, title, cohort }: TroubleViewProps) {
  const { kata, submission, rule, ruleTitle, alike, judged, line, shown } = trouble;
  const counterexample = shown.kind === 'violation' ? shown.violation.counterexample : shown.counterexample;
  const violation = shown.kind === 'violation' ? shown.violation : undefined;
  const within = (violation?.cause ?? violation)?.within;
  const code = (
    <div className="min-w-0">
      {shown.kind === 'ending' && <p className="explain whitespace-pre-wrap">{visibleText(shown.text)}</p>}
      {violation?.cause && (
        <p className="text-13 wrap-anywhere not-first:mt-3">
          <b>Cause:</b> <WithCode>{visibleText(violation.cause.message)}</WithCode>
        </p>
      )}
      {line !== null && <Excerpt {...trouble} line={line} />}
      {line === null && within && (
        <p className="mt-3 text-13 wrap-anywhere text-ink-2">
          The code broke the rule in <code translate="no">{visibleText(within)}</code>.
        </p>
      )}
      <p className="mt-3 flex flex-wrap gap-2 print:hidden">
        <Link className={buttonClass()} href={`/submissions/${submission}`}>
          View code and verdict
        </Link>
        {cohort !== null && (
          <Link className={buttonClass()} href={placePath(submission, { kind: 'line', line: line ?? 1 })}>
            {line === null ? 'Comment' : `Comment on line ${line}`}
          </Link>
        )}
      </p>
    </div>
  );
  const heading = (
    <>
      {rule === null || alike >= stuckThresholds.sameRuleTries ? 'Stuck on' : 'The last try broke'}{' '}
      {ruleTitle === null ? (
        title
      ) : cohort === null ? (
        <span className="text-shu">
          “<AuthorText>{ruleTitle}</AuthorText>”
        </span>
      ) : (
        <Link className="text-shu" href={`/cohorts/${cohort}/rules/${kata}/${rule}`}>
          “<AuthorText>{ruleTitle}</AuthorText>”
        </Link>
      )}
    </>
  );
  const note = `${rule ? 'broken in' : 'same result in'} ${shareWords(alike, judged)} for ${title}`;
  return (
    <Panel id="trouble" title={heading} note={note}>
      <div className="trouble">
        {counterexample && (
          <div className="min-w-0">
            <Example kata={kata} title={ruleTitle} {...violation} counterexample={counterexample} />
          </div>
        )}
        {code}
      </div>
    </Panel>
  );
}

const shareWords = (alike: number, judged: number): string =>
  alike < judged
    ? `${alike} of ${judged} submissions`
    : judged === 1
      ? 'the only submission'
      : `all ${judged} submissions`;

const linesAround = 2;
/** A minified source is one line of any length. */
const charactersMax = 200;

function Excerpt({ source, language, line, rule }: Trouble & { line: number }) {
  const lines = shownSource(source)
    .text.split(/\r\n|\r|\n/, line + linesAround)
    .map((text) => (text.length > charactersMax ? `${text.slice(0, charactersMax)}…` : text));
  if (lines[line - 1] === undefined) return null;
  const excerpt = { first: Math.max(1, line - linesAround), last: lines.length };
  return (
    <figure className="not-first:mt-3">
      <figcaption className="mb-1 text-12 text-ink-3">
        The code {rule === null ? 'stopped' : 'broke the rule'} at line {line}
      </figcaption>
      <div className="border border-line bg-panel py-2">
        <Listing lines={lines} language={language} marked={[line]} excerpt={excerpt} />
      </div>
    </figure>
  );
}
