/** What to do next, shown at the end of a piece of work. */
import type { NextBestStep } from '#content/standing/standing.ts';
import { buttonClass } from '../controls/button.tsx';
import { Link } from '../controls/link.tsx';

interface NextStepNoteProps {
  step: NextBestStep;
  /** Whether it is the screen's filled button. */
  primary: boolean;
  className: string;
}

export function NextStepNote({ step, primary, className }: NextStepNoteProps) {
  return (
    <section aria-label="What’s next" className={`flex flex-wrap items-center gap-x-4 gap-y-2 ${className}`}>
      <p className="min-w-0 grow basis-64">
        <b className="block">{step.kata === null ? step.title : `Next: ${step.title}`}</b>
        <span className="text-13 text-ink-2">{step.text}</span>
      </p>
      <Link href={step.href} className={buttonClass({ look: primary ? 'primary' : 'plain' }, 'max-wide:grow')}>
        {step.act}
      </Link>
    </section>
  );
}
