/** Where the mistake starts: the rule that broke before the harm. Its own picture is among the further violations. */
import { NotesOn } from '../announcement/notes-on.tsx';
import { WithCode } from '../text/with-code.tsx';
import { withCode } from '../execution/story/cited-sentence.tsx';
import type { LineLinks } from './ending-view.tsx';
import type { Finding } from './findings.ts';
import { Pointers } from './violation-view.tsx';

export function CauseView({ finding: { violation, title }, ...links }: { finding: Finding } & LineLinks) {
  return (
    <div className="verdict-cause">
      <h3>
        <span className="mb-1 block text-12 font-normal text-ink-2">Where the mistake starts</span>{' '}
        <WithCode>{title}</WithCode>
      </h3>
      {/* The judge shrinks each counterexample by itself, so these nodes and times need not be in the picture above. */}
      <p className="explain mt-1">
        <span className="text-ink-2">From another counterexample:</span> {withCode(violation.message)}
      </p>
      <Pointers violation={violation} {...links} />
      <NotesOn rule={violation.invariant} />
    </div>
  );
}
