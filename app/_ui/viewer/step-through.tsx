'use client';
/** From a verdict to the viewer: a button beside each execution, and V for the one that matters most. */
import { StepForward } from 'lucide-react';
import Link, { useLinkStatus } from 'next/link';
import { useRouter } from 'next/navigation';
import type { Verdict } from '../../../contract/verdict.ts';
import { buttonClass } from '../button.tsx';
import { smallIcon } from '../icon.ts';
import { useKeys } from '../shell/use-keys.ts';
import { executionPath, firstExecution } from './execution.ts';

interface StepThroughProps {
  /** The submission's id. */
  submission: string;
  /** The execution's in the viewer's address. */
  name: string;
  /** V leads there. */
  first: boolean;
}

export function StepThrough({ submission, name, first }: StepThroughProps) {
  return (
    <Link
      className={buttonClass({}, 'mt-3')}
      href={executionPath(submission, name)}
      prefetch={false}
      aria-keyshortcuts={first ? 'v' : undefined}
    >
      <Face first={first} />
    </Link>
  );
}

/** Over a slow line, the page stays until the next one is there: the button says that it is on its way. */
function Face({ first }: { first: boolean }) {
  const { pending } = useLinkStatus();
  return (
    <>
      <StepForward {...smallIcon} />
      {pending ? 'Opening' : 'Step through'} {first && <kbd translate="no">V</kbd>}
    </>
  );
}

/** `verdict`: null while there is none. */
export function useStepThroughKey(submission: string | undefined, verdict: Verdict | null): void {
  const router = useRouter();
  const first = verdict && firstExecution(verdict);
  useKeys({ v: submission && first ? () => router.push(executionPath(submission, first)) : undefined });
}
