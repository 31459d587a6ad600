'use client';
/** A kata's page while no attempt is open: the prompt to read, how the last attempt ended, and the form to start. */
import { Check } from 'lucide-react';
import { useRef, type ReactNode } from 'react';
import { catalogue } from '../../../../content/catalogue.ts';
import { HiddenPrompt } from '../../../_ui/attempt/hidden-prompt.tsx';
import { Hints, type HintsHandle } from '../../../_ui/attempt/hints.tsx';
import { attemptName } from '../../../_ui/attempt/mode-words.ts';
import { Button } from '../../../_ui/button.tsx';
import { useStart } from '../../../_ui/desk/start-sheet.tsx';
import { LeftList } from '../../../_ui/draft/left-list.tsx';
import { icon } from '../../../_ui/icon.ts';
import { Link } from '../../../_ui/link.tsx';
import { Fold, PromptView } from '../../../_ui/prompt/prompt-view.tsx';
import { usePlaces } from '../../../_ui/prompt/use-places.ts';
import { WithCode } from '../../../_ui/prose/with-code.tsx';
import { TopBar } from '../../../_ui/shell/top-bar.tsx';
import { NextStepNote } from '../../../_ui/standing/next-step-note.tsx';
import { endSentence, passedSentence } from './result.ts';
import { StartPanel } from './start-panel.tsx';
import type { BenchState } from './use-bench.ts';
import type { WorkbenchProps } from './workbench-props.ts';

interface StartPageProps {
  page: WorkbenchProps;
  bench: BenchState;
  /** The verdict pane. */
  verdict: ReactNode;
}

export function StartPage({ page, bench, verdict }: StartPageProps) {
  const { kata, attempts, onward, asked, texts } = page;
  const start = useStart(page.account, attempts, bench.controls, page.actions);
  // A link that asks for a mode has already chosen the next step.
  const step = asked.mode === null ? onward?.step : null;
  const leadsOn = Boolean(step && attempts[0]?.passed && onward?.solutions);
  return (
    <>
      <TopBar person={page.person} />
      <main id="main" tabIndex={-1} className="page start-page outline-none">
        <div className="min-w-0">
          <p className="text-13 text-ink-3">
            Kata {catalogue.findIndex(({ slug }) => slug === kata.slug) + 1} · {kata.title}
          </p>
          <h1 className="mt-1">
            <WithCode>{texts?.prompt.title ?? kata.title}</WithCode>
          </h1>
          <div className="print:hidden">
            <p className="mt-2 flex gap-2 text-ink-2">
              <Check {...icon} className="mt-0.5 flex-none text-held" />
              <span>
                <b className="text-held">Reading is free.</b> No clock runs and no attempt begins until you press Start.
              </span>
            </p>
            <a href="#start" className="sr-only focus:not-sr-only">
              Skip to the start
            </a>
            <LastAttempt page={page} onOvertime={bench.continueInOvertime} />
            {step && <NextStepNote step={step} primary={leadsOn} className="mt-4" />}
            <LeftList behind={start.behind} attempts={attempts} />
          </div>
          {bench.jobs.submission.followed && (
            <Fold
              title="Verdict"
              inside="and your other submissions"
              className="start-verdict"
              open={page.verdictFirst}
            >
              {verdict}
            </Fold>
          )}
          <section className="start-sheet" aria-label="Prompt">
            {texts ? <Texts texts={texts} /> : <HiddenPrompt kata={kata} />}
          </section>
        </div>
        <StartPanel page={page} start={start} starting={bench.controls.starting} plain={leadsOn} />
      </main>
    </>
  );
}

function Texts({ texts }: { texts: NonNullable<WorkbenchProps['texts']> }) {
  const hints = useRef<HintsHandle>(null);
  usePlaces(hints);
  return (
    <PromptView parts={texts.prompt} wide>
      <Fold title="Contract" inside="the types and signatures that your code must match">
        <div className="contract">{texts.contract}</div>
      </Fold>
      <Fold title="Hints" inside="from vague to specific, one at a time" className="print:not-has-[li]:hidden">
        <Hints ref={hints} hints={texts.hints} note={null} />
      </Fold>
    </PromptView>
  );
}

/** `onOvertime` continues an expired attempt. It is null if there is none. */
function LastAttempt({ page, onOvertime }: { page: WorkbenchProps; onOvertime: (() => void) | null }) {
  const { kata, attempts, onward } = page;
  const [last] = attempts;
  if (last === undefined) return null;
  return (
    <div className="note mt-4 flex-wrap items-center" data-last={last.state.kind === 'ended' ? last.state.end : 'open'}>
      <span className="grow basis-64">
        <b>{attemptName(last)}.</b> {endSentence(last)} {passedSentence(last, attempts)} {onward?.shortfall}{' '}
        {onward?.solutions && <Link href={`/katas/${kata.slug}/passed#solutions`}>See other solutions</Link>}
      </span>
      {onOvertime && (
        // Before the scripts load, the form asks for the same through the address.
        <form
          onSubmit={(event) => {
            event.preventDefault();
            onOvertime();
          }}
        >
          <input type="hidden" name="start" value="overtime" />
          <Button type="submit">Continue in overtime</Button>
        </form>
      )}
    </div>
  );
}
