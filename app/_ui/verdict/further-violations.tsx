'use client';
/** The other violations, folded. Each execution is drawn only when the reader opens it. */
import { ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { NotesOn } from '../announcement/notes-on.tsx';
import { smallIcon } from '../signs/icon.ts';
import { WithCode } from '../text/with-code.tsx';
import type { Finding } from './findings.ts';
import { ViolationView, type ViolationLinks } from './violation-view.tsx';

interface FurtherViolationsProps extends ViolationLinks {
  findings: readonly Finding[];
  /** One of `findings`. The verdict has shown the instructors' notes on it already. */
  cause: Finding | undefined;
}

export function FurtherViolations({ findings, cause, ...links }: FurtherViolationsProps) {
  if (findings.length === 0) return null;
  return (
    <>
      <h3 className="quiet-h">Other counterexamples</h3>
      <ul className="border-t border-line">
        {findings.map((finding) => (
          <Folded key={finding.violation.invariant} finding={finding} isCause={finding === cause} {...links} />
        ))}
      </ul>
    </>
  );
}

type FoldedProps = { finding: Finding; isCause: boolean } & ViolationLinks;

function Folded({ finding: { violation, title, why }, isCause, ...links }: FoldedProps) {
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
          <WithCode>{title}</WithCode>
        </span>
        {violation.bonus && <span className="tag">missed bonus</span>}
      </button>
      {!isCause && <NotesOn rule={violation.invariant} />}
      {open && <ViolationView {...{ violation, title, why }} {...links} />}
    </li>
  );
}
