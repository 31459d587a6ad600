'use client';
/** Shows a verdict of any kind: its heading, its findings and their evidence. */
import { useMemo, useState } from 'react';
import { type KataTrace, wordsOf } from '../../../content/words/lookup.ts';
import type { RuleNotes } from '../../../contract/progress.ts';
import { counted } from '../../../contract/text/counted.ts';
import type { Counterexample, Verdict } from '../../../contract/verdict.ts';
import { SpaceTime } from '../space-time/space-time.tsx';
import { outcomes, Status } from '../status.tsx';
import { crashName, sampleName } from '../viewer/execution.ts';
import { StepThrough } from '../viewer/step-through.tsx';
import { EndingView, type LineLinks } from './ending-view.tsx';
import { Coverage, Figures } from './figures.tsx';
import { FurtherViolations } from './further-violations.tsx';
import { LocalTime } from './local-time.tsx';
import { Remarks } from './remarks.tsx';
import { countRules } from './rule-groups.ts';
import { Bonuses, RuleList } from './rule-list.tsx';
import { Execution, useTelling, ViolationView } from './violation-view.tsx';
import { headingOf, seconds, summarisePassed } from './words.ts';

export interface VerdictViewProps extends LineLinks {
  /** The submission's id, for the links to its executions. */
  submission: string;
  verdict: Verdict;
  ruleNotes?: RuleNotes;
  /** When it was submitted, in milliseconds since the epoch. */
  createdAt: number;
  /** Lines of the source edited since. */
  edited: number;
}

export function VerdictView({ verdict, ruleNotes, createdAt, edited, ...links }: VerdictViewProps) {
  const { tone, glyph } = outcomes[verdict.kind];
  return (
    <div data-verdict={verdict.kind}>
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
      </div>
      <Body verdict={verdict} ruleNotes={ruleNotes} {...links} />
      <RuleList key={links.submission} verdict={verdict} notes={ruleNotes} />
      <Coverage kata={verdict.kata} coverage={verdict.coverage} />
    </div>
  );
}

type BodyProps<Kind extends Verdict['kind']> = Pick<VerdictViewProps, 'submission' | 'ruleNotes'> &
  LineLinks & { verdict: Extract<Verdict, { kind: Kind }> };

function Body({ verdict, ruleNotes, ...links }: BodyProps<Verdict['kind']>) {
  switch (verdict.kind) {
    case 'passed':
      return <Passed verdict={verdict} ruleNotes={ruleNotes} {...links} />;
    case 'failed': {
      const [worst, ...further] = verdict.violations;
      return (
        <>
          <Figures verdict={verdict} notes={ruleNotes} />
          <Remarks remarks={verdict.remarks} lineNow={links.lineNow} onReveal={links.onReveal} />
          {worst && <ViolationView violation={worst} kata={verdict.kata} first {...links} />}
          <FurtherViolations violations={further} kata={verdict.kata} {...links} />
        </>
      );
    }
    case 'crashed':
      return (
        <>
          <EndingView ending={verdict} {...links} />
          <Figures verdict={verdict} />
          {verdict.counterexample && (
            <UpToTheThrow kata={verdict.kata} counterexample={verdict.counterexample} submission={links.submission} />
          )}
        </>
      );
    case 'exhausted':
    case 'rejected':
    case 'internal-error':
      return (
        <>
          <EndingView ending={verdict} {...links} />
          <Figures verdict={verdict} />
        </>
      );
  }
}

function Passed({ verdict, ruleNotes, ...links }: BodyProps<'passed'>) {
  return (
    <>
      <p className="explain mt-2">{summarisePassed(verdict, countRules(verdict, ruleNotes, 'held'))}</p>
      <Bonuses verdict={verdict} />
      <Figures verdict={verdict} notes={ruleNotes} />
      <FurtherViolations violations={verdict.bonusViolations} kata={verdict.kata} {...links} />
      {verdict.sample.events.length > 0 && <Sample verdict={verdict} submission={links.submission} />}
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
  const telling = useTelling(kata, counterexample);
  return (
    <>
      <StepThrough submission={submission} name={crashName} first />
      <Execution name="Execution up to the error" {...{ counterexample, telling, active, setActive }} />
    </>
  );
}
