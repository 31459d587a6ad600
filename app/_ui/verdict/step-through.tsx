'use client';
/** The buttons beside each execution in a verdict, and V for the one that the verdict opens with. */
import { RotateCw, StepForward } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { createContext, use, type MouseEvent } from 'react';
import { sampleName } from '#contract/verdict/execution.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { Button, buttonClass } from '../controls/button.tsx';
import { Link, useLinkStatus } from '../controls/link.tsx';
import { executionPath, firstExecution } from '../execution/story/execution.ts';
import { useKeys } from '../keyboard/use-keys.ts';
import { smallIcon } from '../signs/icon.ts';

/** What an attempt's workbench does with an execution of the verdict that it shows. Each takes the execution's name. */
export interface ExecutionCommands {
  /** With `step`, it opens at that step's comments. */
  view(name: string, step?: number): void;
  replay(name: string): void;
  canReplay: boolean;
  /** Opens the last replay's own counterexample. */
  viewReplay(): void;
  /** While the viewer covers the workbench, V is the viewer's key. */
  isViewing: boolean;
}

/** Null outside an attempt. There is no code to replay on, and the viewer is a page of its own. */
export const InAttempt = createContext<ExecutionCommands | null>(null);

interface StepThroughProps {
  /** The submission's id. */
  submission: string;
  /** The execution's name in the viewer's address. */
  name: string;
  /** Whether the keys choose this execution. */
  first: boolean;
}

export function StepThrough({ submission, name, first }: StepThroughProps) {
  const commands = use(InAttempt);
  const viewHere = (event: MouseEvent) => {
    // With a modifier, the link opens a new tab or window as usual.
    if (!commands || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    commands.view(name);
  };
  return (
    <div className="mt-3 flex flex-wrap gap-2">
      <Link
        className={buttonClass()}
        href={executionPath(submission, name)}
        aria-keyshortcuts={first ? 'v' : undefined}
        onClick={viewHere}
      >
        <Face first={first} />
      </Link>
      {commands && name !== sampleName && (
        <Button
          look="ghost"
          title="Play this counterexample on the code in the editor"
          aria-keyshortcuts={first ? 'Alt+P' : undefined}
          disabled={!commands.canReplay}
          onClick={() => commands.replay(name)}
        >
          <RotateCw {...smallIcon} />
          Did my fix help? {first && <kbd translate="no">Alt P</kbd>}
        </Button>
      )}
    </div>
  );
}

/** A replay has no page, so only a workbench can step through it. */
export function StepThroughReplay() {
  const commands = use(InAttempt);
  return (
    commands && (
      <Button className="mt-3" onClick={commands.viewReplay}>
        <StepForward {...smallIcon} /> Step through
      </Button>
    )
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
  const commands = use(InAttempt);
  const first = verdict && firstExecution(verdict);
  const view = commands?.view ?? ((name: string) => router.push(executionPath(submission ?? '', name)));
  useKeys({ v: submission && first && !commands?.isViewing ? () => view(first) : undefined });
}
