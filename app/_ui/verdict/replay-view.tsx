'use client';
/** The answer to "Did my fix help?": what the counterexample's schedule did on the edited code, and its picture. */
import { Check, Info, type LucideIcon } from 'lucide-react';
import { useMemo, useState } from 'react';
import { ofKata } from '#content/find-words.ts';
import { counted } from '#contract/text/counted.ts';
import type { ReplayFinding, ReplayReport } from '#contract/verdict/run-report.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Counterexample, Violation } from '#contract/verdict/verdict.ts';
import { Fold } from '../controls/fold.tsx';
import { SpaceTime } from '../execution/diagram/space-time.tsx';
import { InlineExecution, useTrimming } from '../execution/inline/counterexample.tsx';
import { EventTable } from '../execution/inline/event-table.tsx';
import { CitedSentence } from '../execution/story/cited-sentence.tsx';
import { executionFound } from '../execution/story/execution.ts';
import { withoutIdleTimers } from '../execution/story/trim.ts';
import { DiamondX } from '../signs/diamond-x.ts';
import { Status } from '../signs/status.tsx';
import { WithCode } from '../text/with-code.tsx';
import { LocalTime } from '../time/local-time.tsx';
import { Place, Thrown, type LineLinks } from './ending-view.tsx';
import { answerOf, type ReplayAnswer } from './replay-words.ts';
import { StepThroughReplay } from './step-through.tsx';
import { Pointers } from './violation-view.tsx';

interface ReplayViewProps extends LineLinks {
  report: ReplayReport;
  createdAt: number;
  /** Lines of the source edited since. */
  edited: number;
}

const glyphs: Record<ReplayAnswer['tone'], LucideIcon> = { broken: DiamondX, held: Check, caution: Info };

export function ReplayView({ report, createdAt, edited, ...links }: ReplayViewProps) {
  const { tone, heading, sentence } = answerOf(report);
  return (
    <div data-run={report.kind}>
      <div className="verdict-head">
        <h2>
          <Status tone={tone} glyph={glyphs[tone]}>
            {heading}
          </Status>
        </h2>
        <p className="text-12 text-ink-3">
          a run, not a verdict, at <LocalTime ms={createdAt} />
          {edited > 0 && `; ${counted(edited, 'line')} edited since`}
        </p>
      </div>
      <p className="explain mt-2">
        <WithCode>{sentence}</WithCode>
      </p>
      {report.kind === 'replayed' && executionFound(report.found) && <StepThroughReplay />}
      {report.kind === 'replayed' && <Found kata={report.kata} found={report.found} {...links} />}
    </div>
  );
}

function Found({ kata, found, ...links }: { kata: string; found: ReplayFinding } & LineLinks) {
  switch (found.kind) {
    case 'broken':
      return <Broken kata={kata} title={found.title} violation={found.violation} {...links} />;
    case 'crashed':
      return (
        <>
          <Thrown error={found.error} />
          <Place line={found.line} {...links} />
          {found.counterexample && <UpToTheThrow kata={kata} counterexample={found.counterexample} />}
        </>
      );
    case 'nothing':
      return found.trace && found.trace.events.length > 0 && <Unbroken kata={kata} trace={found.trace} />;
  }
}

const name = 'The new execution';

function Broken({
  kata,
  title,
  violation,
  ...links
}: { kata: string; title: string; violation: Violation } & LineLinks) {
  const { invariant: rule, message, counterexample } = violation;
  const [active, setActive] = useState<number | null>(null);
  const trimming = useTrimming(kata, counterexample);
  return (
    <article className="mt-4">
      <h3 className="text-14 text-shu">
        <WithCode>{title}</WithCode>
      </h3>
      <p className="explain mt-2">
        <CitedSentence message={message} told={trimming.told} onActive={setActive} />
      </p>
      <Pointers violation={violation} {...links} />
      <InlineExecution fits rule={rule} {...{ name, counterexample, trimming, active, setActive }} />
    </article>
  );
}

function UpToTheThrow({ kata, counterexample }: { kata: string; counterexample: Counterexample }) {
  const [active, setActive] = useState<number | null>(null);
  const trimming = useTrimming(kata, counterexample);
  return <InlineExecution {...{ name, counterexample, trimming, active, setActive }} />;
}

function Unbroken({ kata, trace }: { kata: string; trace: Trace }) {
  const shown = useMemo(() => withoutIdleTimers(ofKata(kata, { trace }).trace).trace, [kata, trace]);
  const [active, setActive] = useState<number | null>(null);
  return (
    <>
      <figure className="mt-3">
        <SpaceTime title={name} trace={shown} active={active} onActive={setActive} list={false} />
      </figure>
      <div className="verdict-folds">
        <Fold title="Events as a table" aside={counted(shown.events.length, 'event')}>
          <div className="scroll-sideways" tabIndex={0} role="region" aria-label={`${name}, as a table`}>
            <EventTable
              caption={name}
              trace={shown}
              marked={new Set(active === null ? [] : [active])}
              onPoint={setActive}
            />
          </div>
        </Fold>
      </div>
    </>
  );
}
