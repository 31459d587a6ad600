/** What the learner is stuck on: the rule, the shortest execution that breaks it, and the line of code at fault. */
import { kataTitle } from '#content/catalogue.ts';
import { ofKata } from '#content/find-words.ts';
import { stuckThresholds } from '#content/trouble/stuck.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { placePath } from '#contract/teaching/conversation.ts';
import type { Trouble } from '#server/summaries/learner/trouble.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { Panel } from '../panel.tsx';
import { excerptOf } from './excerpt.ts';
import { TroubleFigure } from './trouble-figure.tsx';

interface TroubleViewProps {
  trouble: Trouble;
  /** The cohort whose rule pages to link to. Null for the learner, who cannot open them. */
  cohort: string | null;
}

export function TroubleView({ trouble, cohort }: TroubleViewProps) {
  const { kata, submission, rule, ruleTitle, alike, judged, source, line, shown } = trouble;
  const title = kataTitle(kata);
  const counterexample = shown.kind === 'violation' ? shown.violation.counterexample : shown.counterexample;
  const violation = shown.kind === 'violation' ? shown.violation : undefined;
  const within = (violation?.cause ?? violation)?.within;
  const code = (
    <>
      {shown.kind === 'ending' && <p className="explain whitespace-pre-wrap">{visibleText(shown.text)}</p>}
      {violation?.cause && (
        <p className="mt-3 text-13 wrap-anywhere">
          <b>Cause:</b> <WithCode>{visibleText(violation.cause.message)}</WithCode>
        </p>
      )}
      {line !== null && <Excerpt source={source} line={line} broke={rule !== null} />}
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
    </>
  );
  const heading = (
    <>
      {rule === null || alike >= stuckThresholds.sameRuleTries ? 'Stuck on' : 'The last try broke'}{' '}
      {ruleTitle === null ? (
        title
      ) : cohort === null ? (
        <span className="text-shu">
          “<WithCode>{ruleTitle}</WithCode>”
        </span>
      ) : (
        <Link className="text-shu" href={`/cohorts/${cohort}/rules/${kata}/${rule}`}>
          “<WithCode>{ruleTitle}</WithCode>”
        </Link>
      )}
    </>
  );
  const aside = `${rule ? 'broken in' : 'same result in'} ${shareWords(alike, judged)} for ${title}`;
  return (
    <Panel id="trouble" title={heading} aside={aside}>
      <div className="trouble">
        {counterexample ? (
          <TroubleFigure
            message={violation?.message ?? null}
            counterexample={ofKata(kata, counterexample)}
            name={ruleTitle ? `Counterexample for “${ruleTitle.replaceAll('`', '')}”` : 'Execution up to the failure'}
            rule={rule ?? undefined}
          >
            {code}
          </TroubleFigure>
        ) : (
          <div className="min-w-0">{code}</div>
        )}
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

/** `broke`: the line broke a rule rather than threw. */
function Excerpt({ source, line, broke }: { source: string; line: number; broke: boolean }) {
  const lines = excerptOf(source, line);
  if (lines.length === 0) return null;
  return (
    <figure className="mt-3">
      <figcaption className="text-12 text-ink-3">
        {broke ? `The code broke the rule at line ${line}` : `The code stopped at line ${line}`}
      </figcaption>
      <pre className="excerpt" tabIndex={0} role="region" aria-label={`Code around line ${line}`} translate="no">
        {lines.map(({ number, text, marked }) => (
          <code key={number} data-marked={marked || undefined} translate="no">
            <span aria-hidden="true">{number}</span>
            {visibleText(text)}
            {'\n'}
          </code>
        ))}
      </pre>
    </figure>
  );
}
