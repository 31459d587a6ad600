'use client';
/** Shows a verdict of any kind: its heading, its findings and their evidence. */
import { useMemo, useState, type ReactNode } from 'react';
import { wordsOf, type KataTrace } from '#content/find-words.ts';
import type { Explained, RuleNotes } from '#contract/job/progress.ts';
import { counted } from '#contract/text/counted.ts';
import { crashName, sampleName } from '#contract/verdict/execution.ts';
import { shownOutcome } from '#contract/verdict/shown-outcome.ts';
import { isUnfinished } from '#contract/verdict/stages.ts';
import type { Counterexample, Verdict } from '#contract/verdict/verdict.ts';
import { NotesOn } from '../announcement/notes-on.tsx';
import { SpaceTime } from '../execution/diagram/space-time.tsx';
import { InlineExecution, useTrimming } from '../execution/inline/counterexample.tsx';
import { withCode } from '../execution/story/cited-sentence.tsx';
import { outcomes, Status } from '../signs/status.tsx';
import { WithCode } from '../text/with-code.tsx';
import { LocalTime } from '../time/local-time.tsx';
import { Details } from './details.tsx';
import { EndingView, type LineLinks } from './ending-view.tsx';
import { findingsOf, type Finding } from './findings.ts';
import { FurtherViolations } from './further-violations.tsx';
import { Remarks } from './remarks.tsx';
import { countRules } from './rule-groups.ts';
import { Bonuses, RuleList } from './rule-list.tsx';
import { StageRow } from './stage-row.tsx';
import { StepThrough } from './step-through.tsx';
import { ViolationView, Pointers } from './violation-view.tsx';
import { headingOf, seconds, stagesOf, summarisePassed, summariseUnfinished } from './words.ts';
import './verdict.css';

export interface VerdictViewProps extends LineLinks {
  /** The submission's id, for the links to its executions. */
  submission: string;
  verdict: Verdict;
  ruleNotes?: RuleNotes;
  explained?: Explained;
  /** When it was submitted, in milliseconds since the epoch. */
  createdAt: number;
  /** Lines of the source edited since. */
  edited: number;
  /** A button beside the heading. */
  tool?: ReactNode;
}

export function VerdictView({ verdict, ruleNotes, explained, createdAt, edited, tool, ...links }: VerdictViewProps) {
  const { tone, glyph } = outcomes[shownOutcome(verdict)];
  const { further, cause } = findingsOf(verdict, explained);
  return (
    <div key={links.submission} data-verdict={verdict.kind}>
      <div className="verdict-head">
        <h2>
          <Status tone={tone} glyph={glyph}>
            {headingOf(verdict)}
          </Status>
        </h2>
        <p className="text-12 text-ink-3">
          {verdict.schedules > 0 && `in ${seconds(verdict.elapsedMs)} `}at <LocalTime ms={createdAt} />
          {edited > 0 && `; ${counted(edited, 'line')} edited since`}
        </p>
        {tool}
      </div>
      <StageRow stages={stagesOf(verdict)} />
      <Body {...{ verdict, ruleNotes, explained }} {...links} />
      <FurtherViolations findings={further} cause={cause} kata={verdict.kata} {...links} />
      {!isUnfinished(verdict) && <RuleList verdict={verdict} notes={ruleNotes} />}
      <Details verdict={verdict} notes={ruleNotes} />
    </div>
  );
}

type BodyProps<Kind extends Verdict['kind']> = Pick<VerdictViewProps, 'submission' | 'ruleNotes' | 'explained'> &
  LineLinks & { verdict: Extract<Verdict, { kind: Kind }> };

function Body({ verdict, ruleNotes, explained, ...links }: BodyProps<Verdict['kind']>) {
  if (isUnfinished(verdict))
    return (
      <p className="explain mt-3">
        <WithCode>{summariseUnfinished(verdict)}</WithCode>
      </p>
    );
  switch (verdict.kind) {
    case 'passed':
      return <Passed verdict={verdict} ruleNotes={ruleNotes} {...links} />;
    case 'failed':
      return <Failed verdict={verdict} explained={explained} {...links} />;
    case 'crashed':
      return (
        <>
          <EndingView ending={verdict} {...links} />
          {verdict.counterexample && (
            <UpToTheThrow kata={verdict.kata} counterexample={verdict.counterexample} submission={links.submission} />
          )}
        </>
      );
    case 'exhausted':
    case 'rejected':
    case 'internal-error':
      return <EndingView ending={verdict} {...links} />;
  }
}

function Failed({ verdict, explained, submission, lineNow, onReveal }: BodyProps<'failed'>) {
  const { lead, cause } = findingsOf(verdict, explained);
  const links = { lineNow, onReveal };
  return (
    <>
      <Remarks remarks={verdict.remarks} {...links} />
      {lead && (
        <article>
          <h3 className="verdict-headline">
            <WithCode>{lead.title}</WithCode>
          </h3>
          <ViolationView
            {...lead}
            cause={cause && <CauseView finding={cause} {...links} />}
            first
            {...{ submission, kata: verdict.kata, ...links }}
          />
        </article>
      )}
    </>
  );
}

function Passed({ verdict, ruleNotes, submission }: BodyProps<'passed'>) {
  return (
    <>
      <p className="explain mt-3">{summarisePassed(verdict, countRules(verdict, ruleNotes, 'held'))}</p>
      <Bonuses verdict={verdict} />
      {verdict.sample.events.length > 0 && <Sample verdict={verdict} submission={submission} />}
    </>
  );
}

function Sample({ verdict: { kata, sample, rules }, submission }: Pick<BodyProps<'passed'>, 'verdict' | 'submission'>) {
  // Older verdicts kept whichever schedule came first.
  const name = rules ? 'A typical schedule' : 'The first schedule';
  const trace = useMemo(() => {
    const whole: KataTrace = { ...sample, kata };
    return rules ? wordsOf(whole).outline(whole) : whole;
  }, [kata, sample, rules]);
  return (
    <figure>
      <figcaption className="quiet-h">
        {name}, {trace.events.length < sample.events.length && `${trace.events.length} of `}
        {counted(sample.events.length, 'event')}
      </figcaption>
      <SpaceTime trace={trace} title={name} />
      <StepThrough submission={submission} name={sampleName} first={false} />
    </figure>
  );
}

interface UpToTheThrowProps {
  kata: string;
  counterexample: Counterexample;
  submission: string;
}

function UpToTheThrow({ kata, counterexample, submission }: UpToTheThrowProps) {
  const [active, setActive] = useState<number | null>(null);
  const trimming = useTrimming(kata, counterexample);
  return (
    <InlineExecution name="Execution up to the error" fits {...{ counterexample, trimming, active, setActive }}>
      <StepThrough submission={submission} name={crashName} first />
    </InlineExecution>
  );
}

/** Where the mistake starts: the rule that broke before the harm. Its own picture is among the further violations. */
function CauseView({ finding: { violation, title }, ...links }: { finding: Finding } & LineLinks) {
  return (
    <div className="verdict-cause">
      <h3>
        <span className="mb-1 block text-12 font-normal text-ink-2">Where the mistake starts</span>{' '}
        <WithCode>{title}</WithCode>
      </h3>
      {/* The judge shrinks each counterexample by itself, so these nodes and times need not be in the picture above. */}
      <p className="explain mt-1">
        <span className="text-ink-2">From another counterexample:</span> {withCode(violation.message)}
      </p>
      <Pointers violation={violation} {...links} />
      <NotesOn rule={violation.invariant} />
    </div>
  );
}
