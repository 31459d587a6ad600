'use client';
/** The export menu. Its button briefly shows the result of the last export. */
import { Check, Download, type LucideIcon, X } from 'lucide-react';
import { buttonClass } from '#ui/controls/button.tsx';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { useBriefOutcome } from '#ui/controls/use-brief-outcome.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import { ExportList, type Exported, type ExportOutcome } from './export-list.tsx';

export function ExportMenu({ className, ...exported }: Exported & { className?: string }) {
  const [outcome, setOutcome] = useBriefOutcome<ExportOutcome>();
  return (
    <Disclosure
      className={className}
      label={outcome ?? 'Export'}
      look={buttonClass({ look: 'ghost' })}
      button={<MenuFace outcome={outcome} glyph={Download} name="Export" />}
    >
      <ExportList {...exported} onDone={setOutcome} />
    </Disclosure>
  );
}

interface MenuFaceProps {
  outcome: ExportOutcome | null;
  /** The menu's icon while there is no result to show. */
  glyph: LucideIcon;
  name: string;
}

export function MenuFace({ outcome, glyph, name }: MenuFaceProps) {
  const Glyph = outcome === null ? glyph : outcome.startsWith('Not') ? X : Check;
  return (
    <>
      <Glyph {...smallIcon} />
      <span aria-live="polite">{outcome ?? name}</span>
    </>
  );
}
