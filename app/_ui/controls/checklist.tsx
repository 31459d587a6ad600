/** A list of first steps, ticked automatically. The first open step with an action gets the filled button. */
import { Check, Circle } from 'lucide-react';
import { useId } from 'react';
import { icon } from '../signs/icon.ts';
import { buttonClass } from './button.tsx';
import { Link } from './link.tsx';

export interface ChecklistItem {
  done: boolean;
  title: string;
  note: string;
  /** Offered while the step is open. */
  action: { label: string; href: string } | null;
}

interface ChecklistProps {
  title: string;
  steps: readonly ChecklistItem[];
}

export function Checklist({ title, steps }: ChecklistProps) {
  const heading = useId();
  const next = steps.find(({ done, action }) => !done && action !== null);
  return (
    <section aria-labelledby={heading} className="max-w-[36rem]">
      <div className="side-head flex items-baseline justify-between gap-4">
        <h2 id={heading}>{title}</h2>
        <span className="text-13 font-normal text-ink-3">
          {steps.filter(({ done }) => done).length} of {steps.length}
        </span>
      </div>
      <ol>
        {steps.map((step) => (
          <li key={step.title} className="flex gap-3 border-b border-line py-3">
            <span className={`mt-0.5 flex-none ${step.done ? 'text-held' : 'text-ink-3'}`}>
              {step.done ? <Check {...icon} /> : <Circle {...icon} />}
              <span className="sr-only">{step.done ? 'Done:' : 'To do:'}</span>
            </span>
            <div className="min-w-0 flex-1 wrap-anywhere">
              <h3 className="text-14">{step.title}</h3>
              <p className="text-13 text-ink-2">{step.note}</p>
              {!step.done && step.action && (
                <p className="mt-2">
                  <Link href={step.action.href} className={buttonClass({ look: step === next ? 'primary' : 'plain' })}>
                    {step.action.label}
                  </Link>
                </p>
              )}
            </div>
          </li>
        ))}
      </ol>
      <p className="mt-3 text-12 text-ink-3">These are ticked off automatically.</p>
    </section>
  );
}
