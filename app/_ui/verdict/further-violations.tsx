'use client';
/** The other violations, folded. Each execution is drawn only when the reader opens it. */
import { ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { smallIcon } from '../icon.ts';
import { WithCode } from '../prose/with-code.tsx';
import type { Finding } from './findings.ts';
import { type ViolationLinks, ViolationView } from './violation-view.tsx';

export function FurtherViolations({ findings, ...links }: { findings: readonly Finding[] } & ViolationLinks) {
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

function Folded({ finding: { violation, title, why }, ...links }: { finding: Finding } & ViolationLinks) {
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
      {open && <ViolationView {...{ violation, title, why }} {...links} />}
    </li>
  );
}
