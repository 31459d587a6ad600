'use client';
/** The other violations, folded. Each execution is drawn only when the reader opens it. */
import { ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { smallIcon } from '../signs/icon.ts';
import { AuthorText } from '../text/with-code.tsx';
import type { LineLinks } from './ending-view.tsx';
import type { Finding } from './findings.ts';
import { StepThrough } from './step-through.tsx';
import { ViolationView } from './violation-view.tsx';

interface Links extends LineLinks {
  /** The submission's id. */
  submission: string;
  /** The kata's slug. */
  kata: string;
}

export function FurtherViolations({ findings, ...links }: { findings: readonly Finding[] } & Links) {
  if (findings.length === 0) return null;
  return (
    <>
      <h3 className="quiet-h">Other counterexamples</h3>
      <ul className="border-t border-line">
        {findings.map((finding) => (
          <Folded key={finding.violation.invariant} finding={finding} {...links} />
        ))}
      </ul>
    </>
  );
}

function Folded({ finding, submission, ...links }: { finding: Finding } & Links) {
  const { violation, headline } = finding;
  const [open, setOpen] = useState(false);
  return (
    <li className="verdict-further border-b border-line text-13">
      <button
        type="button"
        className="verdict-fold-head w-full py-1.5 text-left"
        aria-expanded={open}
        onClick={() => setOpen(!open)}
      >
        <ChevronRight {...smallIcon} className={`flex-none transition-transform ${open ? 'rotate-90' : ''}`} />
        <span className="grow">
          <AuthorText>{headline}</AuthorText>
        </span>
        {violation.bonus && <span className="tag">missed bonus</span>}
      </button>
      {open && (
        <ViolationView
          {...finding}
          stepThrough={<StepThrough submission={submission} name={violation.invariant} first={false} />}
          {...links}
        />
      )}
    </li>
  );
}
