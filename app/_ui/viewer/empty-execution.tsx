'use client';
/** An execution in which nothing happened, as when a submission threw before the first event. */
import { EmptyRing } from '../empty-ring.tsx';
import { Claim } from './claim.tsx';
import { useCopyLink } from './use-copy-link.ts';
import { ViewerBar } from './viewer-bar.tsx';
import type { ViewerProps } from './viewer.tsx';

const address = () => window.location.href;

export function EmptyExecution({ execution, rule, crumbs }: Pick<ViewerProps, 'execution' | 'rule' | 'crumbs'>) {
  const { copied, copyLink } = useCopyLink(address);
  return (
    <div className="app viewer">
      <ViewerBar crumbs={crumbs} title="Execution" copied={copied} onCopy={copyLink}>
        {null}
      </ViewerBar>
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
