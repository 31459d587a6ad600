'use client';
/** Links a verdict to the viewer: a button beside each execution, and V for the most important one. */
import { StepForward } from 'lucide-react';
import { useRouter } from 'next/navigation';
import type { Verdict } from '../../../contract/verdict.ts';
import { buttonClass } from '../button.tsx';
import { smallIcon } from '../icon.ts';
import { Link, useLinkStatus } from '../link.tsx';
import { useKeys } from '../shell/use-keys.ts';
import { executionPath, firstExecution } from './execution.ts';

interface StepThroughProps {
  /** The submission's id. */
  submission: string;
  /** The execution's name in the viewer's address. */
  name: string;
  /** Whether V opens this execution. */
  first: boolean;
}

export function StepThrough({ submission, name, first }: StepThroughProps) {
  return (
    <Link
      className={buttonClass({}, 'mt-3')}
      href={executionPath(submission, name)}
      aria-keyshortcuts={first ? 'v' : undefined}
    >
      <Face first={first} />
    </Link>
  );
}

/** On a slow connection this page stays until the next one arrives, so the button shows that it is loading. */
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
