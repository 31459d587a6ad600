'use client';
/** The button that opens an execution in the viewer, and the key for the first one on the page. */
import { StepForward } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { createContext, use, type MouseEvent } from 'react';
import { budgetIn, executionOf, firstExecution } from '#contract/verdict/execution.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { Button, buttonClass } from '../controls/button.tsx';
import { Link, useLinkStatus } from '../controls/link.tsx';
import { executionPath } from '../execution/story/execution.ts';
import { useKeys } from '../keyboard/use-keys.ts';
import { smallIcon } from '../signs/icon.ts';

/** What an attempt's workbench does with an execution of the verdict that it shows. */
export interface ExecutionCommands {
  /** With `step`, it opens at that step's comments. */
  view(name: string, step?: number): void;
  /** Whether the execution's own page is open. An exam closes it. */
  hasPage: boolean;
}

/** Null outside an attempt. There the viewer is a page of its own. */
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
  if (commands && !commands.hasPage)
    return (
      <div className="flex">
        <StepThroughRun first={first} onClick={() => commands.view(name)} />
      </div>
    );
  return (
    <div className="mt-3 flex">
      <Link
        className={buttonClass()}
        href={executionPath(submission, name)}
        aria-keyshortcuts={first ? (commands ? 'Alt+V' : 'v') : undefined}
        onClick={viewHere(commands, name)}
      >
        <Face first={first} />
      </Link>
    </div>
  );
}

/** Follows a link to an execution without leaving the workbench. With a modifier, it opens a new tab or window as usual. */
export const viewHere = (commands: ExecutionCommands | null, name: string) => (event: MouseEvent) => {
  if (!commands || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  event.preventDefault();
  commands.view(name);
};

/** A run has no page, so only a workbench can step through it. */
export const StepThroughRun = ({ first, onClick }: { first: boolean; onClick(): void }) => (
  <Button className="mt-3" aria-keyshortcuts={first ? 'Alt+V' : undefined} onClick={onClick}>
    <Face first={first} />
  </Button>
);

/** On a slow connection this page stays until the next one arrives, so the button shows that it is loading. */
function Face({ first }: { first: boolean }) {
  const { pending } = useLinkStatus();
  // In an attempt the editor usually has the focus, where V alone is a letter.
  const key = use(InAttempt) ? 'Alt V' : 'V';
  return (
    <>
      <StepForward {...smallIcon} />
      {pending ? 'Opening' : 'Step through'} {first && <kbd translate="no">{key}</kbd>}
    </>
  );
}

/** The name of the execution that the keys open. Null if there is nothing to step through. */
export function firstToStepThrough(verdict: Verdict): string | null {
  const name = firstExecution(verdict);
  return name === null || budgetIn(executionOf(verdict, name)) ? null : name;
}

/** V outside an attempt, which has keys of its own. `verdict`: null while there is none. */
export function useStepThroughKey(submission: string | undefined, verdict: Verdict | null): void {
  const router = useRouter();
  const commands = use(InAttempt);
  const first = verdict && firstToStepThrough(verdict);
  useKeys({ v: submission && first && !commands ? () => router.push(executionPath(submission, first)) : undefined });
}
