/** Steps through the example, and switches between the wrong line and its fix. It never plays by itself. */
import { type ReactNode, useState } from 'react';
import { useAwake } from '#ui/browser/use-awake.ts';
import { useKeys } from '#ui/keyboard/use-keys.ts';
import { StepBar, useSteps } from '#ui/opening/step-bar.tsx';
import { Figure, Legend } from './figure.tsx';
import type { FigureStep } from './steps.ts';

/** One of the two programs. The server has rendered all but the steps. */
export interface Version {
  code: ReactNode;
  remark: string;
  outcome: ReactNode;
  verdict: ReactNode;
  steps: readonly FigureStep[];
}

const switchLook =
  'flex h-6 w-11 cursor-pointer appearance-none rounded-1 border border-ai bg-ai-soft p-0.5 before:border-9 before:border-ai checked:justify-end checked:bg-ai-fill checked:before:border-on-fill';

const timedSentence = ({ at, sentence }: FigureStep) => (
  <>
    <span className="text-ink-3">at {at} ms.</span> {sentence}
  </>
);

export default function Player({ wrong, fixed }: Record<'wrong' | 'fixed', Version>) {
  const stepping = useSteps(wrong.steps.length, wrong.steps.length - 1);
  const { index, back, forward } = stepping;
  const [isFixed, setFixed] = useState(false);
  const awake = useAwake();

  const toggle = () => setFixed(!isFixed);
  useKeys({ ArrowLeft: back, ArrowRight: forward, f: toggle });

  const { code, remark, outcome, verdict, steps } = isFixed ? fixed : wrong;
  const step = steps[index]!;
  return (
    <section
      aria-label="A wrong Raft node and its counterexample"
      className="mt-4 grid grid-cols-1 border-y border-line bg-panel max-wide:-mx-4 wide:mt-6 wide:grid-cols-[27.5rem_minmax(0,1fr)] wide:grid-rows-[auto_1fr_auto] wide:rounded-2 wide:border"
    >
      <div className="border-b border-line px-4 pt-3 pb-1 wide:border-r wide:px-6 wide:py-5">
        <h2>A Raft candidate counts its votes</h2>
        {code}
        <div className="flex flex-wrap items-center justify-between gap-x-3">
          <label className="flex min-h-control cursor-pointer items-center gap-3 font-medium text-ai noscript:hidden">
            <input
              type="checkbox"
              role="switch"
              className={switchLook}
              checked={isFixed}
              disabled={!awake}
              onChange={toggle}
            />
            Fix this line
            <kbd translate="no" aria-hidden="true" className="max-wide:hidden">
              F
            </kbd>
          </label>
          <p className="text-12 text-ink-3">{remark}</p>
        </div>
      </div>
      <figure className="@container py-2 wide:row-span-2">
        <p aria-hidden="true" className="px-4 text-16 wide:hidden">
          {outcome}
        </p>
        <Figure steps={steps} index={index} />
        <Legend broken={step.broken} />
      </figure>
      <StepBar
        stepping={stepping}
        sentences={steps.map(timedSentence)}
        atEnd="Step through it"
        className="text-13 wide:col-start-2"
      />
      <div
        aria-live="polite"
        className="border-line p-4 max-wide:border-t wide:col-start-1 wide:row-span-2 wide:row-start-2 wide:border-r wide:px-6"
      >
        <h2 className="mb-1 text-20 max-wide:sr-only">{outcome}</h2>
        {verdict}
      </div>
    </section>
  );
}
