'use client';
/** Says whether the verdict's counterexample still breaks on the edited code, and shows how. */
import { Check, Info, type LucideIcon } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { headlineFromTitle } from '#content/words/verdict-titles.ts';
import { counted } from '#contract/text/counted.ts';
import type { ReplayFinding, RunOutcome } from '#contract/verdict/run-report.ts';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import { InlineExecution, useTrimming } from '../execution/inline/counterexample.tsx';
import { DiamondX } from '../signs/diamond-x.ts';
import { Status } from '../signs/status.tsx';
import { AuthorText, WithCode } from '../text/with-code.tsx';
import { EndingView, Place, Thrown, type LineLinks } from './ending-view.tsx';
import { answerOf, type ReplayAnswer, withoutOtherRules } from './replay-words.ts';
import { ViolationView } from './violation-view.tsx';

interface ReplayLinks extends LineLinks {
  /** The button that opens the viewer. */
  stepThrough: ReactNode;
}

interface ReplayViewProps extends ReplayLinks {
  report: Exclude<RunOutcome, { kind: 'ran' }>;
  /** Lines of the source edited since. */
  edited: number;
  /** Whether steps are still to be written. Any other rule that breaks is then probably theirs. */
  inLesson?: boolean;
}

const glyphs: Record<ReplayAnswer['tone'], LucideIcon> = { broken: DiamondX, held: Check, caution: Info };

export function ReplayView({ report: given, edited, inLesson, stepThrough, ...lines }: ReplayViewProps) {
  const report = inLesson ? withoutOtherRules(given) : given;
  const links = { ...lines, stepThrough: report === given && stepThrough };
  const { tone, heading, sentence } = answerOf(report);
  return (
    <div data-replay={report.kind}>
      <div className="verdict-head">
        <h2>
          <Status tone={tone} glyph={glyphs[tone]}>
            {heading}
          </Status>
        </h2>
        {edited > 0 && <p className="text-12 text-ink-3">{counted(edited, 'line')} edited since</p>}
      </div>
      {sentence && (
        <p className="explain mt-2">
          <WithCode>{sentence}</WithCode>
        </p>
      )}
      {report.kind === 'replayed' ? (
        <Found kata={report.kata} found={report.found} {...links} />
      ) : (
        report.kind !== 'unplayable' && <EndingView ending={report} {...links} />
      )}
    </div>
  );
}

function Found({ kata, found, ...links }: { kata: string; found: ReplayFinding } & ReplayLinks) {
  switch (found.kind) {
    case 'broken': {
      const headline = found.violation.headline ?? headlineFromTitle(found.title);
      return (
        <article>
          <h3 className="verdict-headline">
            <AuthorText>{headline}</AuthorText>
          </h3>
          <ViolationView kata={kata} violation={found.violation} headline={headline} first legend {...links} />
        </article>
      );
    }
    case 'crashed':
      return (
        <>
          <Thrown error={found.error} />
          <Place line={found.line} {...links} />
          {found.counterexample && <UpToTheThrow kata={kata} counterexample={found.counterexample} {...links} />}
        </>
      );
    case 'nothing':
      // A picture of good news would push the run below it, which may have done harm, off the screen.
      return links.stepThrough;
  }
}

function UpToTheThrow({
  kata,
  counterexample,
  stepThrough,
}: { kata: string; counterexample: Counterexample } & ReplayLinks) {
  const [active, setActive] = useState<number | null>(null);
  const trimming = useTrimming(kata, counterexample);
  return (
    <InlineExecution
      fits
      legend
      name="Execution up to the error"
      counterexample={counterexample}
      trimming={trimming}
      active={active}
      setActive={setActive}
    >
      {stepThrough}
    </InlineExecution>
  );
}
