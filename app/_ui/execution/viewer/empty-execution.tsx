'use client';
/** An execution in which nothing happened, as when a submission threw before the first event. */
import type { Execution } from '#contract/verdict/execution.ts';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';
import type { AttemptFrame } from './attempt-frame.tsx';
import { Claim, type RuleShown } from './claim.tsx';
import { useCopyLink } from './use-copy-link.ts';
import { type Crumb, ViewerBar } from './viewer-bar.tsx';

interface EmptyExecutionProps {
  execution: Execution;
  rule: RuleShown | null;
  crumbs: readonly Crumb[];
  attempt?: AttemptFrame;
  path?: string | null;
}

export function EmptyExecution({ execution, rule, crumbs, attempt, path }: EmptyExecutionProps) {
  const { copied, copyLink } = useCopyLink(() => new URL(path ?? '', window.location.href).href);
  const onCopy = path === null ? undefined : copyLink;
  return (
    <div className="app viewer">
      <ViewerBar crumbs={crumbs} attempt={attempt} title="Execution" copied={copied} onCopy={onCopy} />
      <Claim execution={execution} rule={rule} onPick={() => undefined} />
      <main id="main" tabIndex={-1} className="grid flex-1 place-items-center outline-none">
        <div className="flex max-w-[30rem] items-center gap-5 p-4">
          <EmptyRing />
          <p className="text-ink-2">There is nothing to step through: the execution ended before its first event.</p>
        </div>
      </main>
    </div>
  );
}
