'use client';
/** The other violations, folded. Each execution is drawn only when the reader opens it. */
import { ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { ofKata } from '../../../content/words/lookup.ts';
import { counted } from '../../../contract/text/counted.ts';
import type { Violation } from '../../../contract/verdict.ts';
import { smallIcon } from '../icon.ts';
import type { LineLinks } from './ending-view.tsx';
import { upToTheBreak } from './up-to.ts';
import { ViolationView } from './violation-view.tsx';

interface Links extends LineLinks {
  /** The submission's id. */
  submission: string;
  /** The kata's slug. */
  kata: string;
}

export function FurtherViolations({ violations, ...links }: { violations: readonly Violation[] } & Links) {
  if (violations.length === 0) return null;
  return (
    <ul className="further-violations">
      {violations.map((violation) => (
        <Folded key={violation.invariant} violation={violation} {...links} />
      ))}
    </ul>
  );
}

function Folded({ violation, ...links }: { violation: Violation } & Links) {
  const [open, setOpen] = useState(false);
  return (
    <li className="border-b border-line py-2 text-13">
      <button
        type="button"
        className="flex w-full items-center gap-2 text-left"
        aria-expanded={open}
        onClick={() => setOpen(!open)}
      >
        <ChevronRight {...smallIcon} className={`flex-none transition-transform ${open ? 'rotate-90' : ''}`} />
        <span className="invariant grow" translate="no">
          {violation.invariant}
        </span>
        {violation.bonus && <span className="tag">missed bonus</span>}
        <span className="num text-ink-3">
          {counted(upToTheBreak(ofKata(links.kata, violation.counterexample)).trace.events.length, 'event')}
        </span>
      </button>
      {open && (
        <div className="mt-3">
          <ViolationView violation={violation} {...links} />
        </div>
      )}
    </li>
  );
}
