'use client';
/** Two texts side by side under their headings, with buttons to step through the differences. */
import { ArrowDown, ArrowUp } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { Language } from '#contract/language/languages.ts';
import { Button } from '../controls/button.tsx';
import { Link } from '../controls/link.tsx';
import { DiffEditor } from '../editor/diff-editor.tsx';
import type { DiffHandle } from '../editor/mount/mount-diff.ts';
import { isShortcut } from '../keyboard/shortcut.ts';
import { smallIcon } from '../signs/icon.ts';
import { PrintedText } from '../text/printed-text.tsx';
import './compare.css';

export interface ComparedSide {
  name: string;
  href: string;
  /** Shown beside the name: its time and outcome. */
  detail: ReactNode;
  text: string;
  /** Null if the version has no code. */
  language: Language | null;
  /** A note, if only part of the text is compared. */
  cut: string | null;
}

interface CompareViewProps {
  left: ComparedSide;
  right: ComparedSide;
  /** Whether the texts are prose rather than code. */
  prose?: boolean;
  lines: { added: number; removed: number };
}

export function CompareView({ left, right, prose = false, lines }: CompareViewProps) {
  const handle = useRef<DiffHandle | null>(null);
  const [places, setPlaces] = useState<number | null>(null);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (!isShortcut(event, 'F7')) return;
      // Handled in the capture phase, or Monaco would open its own view.
      event.preventDefault();
      event.stopPropagation();
      handle.current?.goTo(event.shiftKey ? 'previous' : 'next');
    };
    document.addEventListener('keydown', onKey, { capture: true });
    return () => document.removeEventListener('keydown', onKey, { capture: true });
  }, []);
  const same = left.text === right.text;
  return (
    <>
      <div className="compare-bar">
        <p role="status" className="text-13 text-ink-2">
          {same ? 'No differences.' : <Extent places={places} lines={lines} />}
        </p>
        <span className="flex gap-2">
          <Button disabled={same} aria-keyshortcuts="Shift+F7" onClick={() => handle.current?.goTo('previous')}>
            <ArrowUp {...smallIcon} /> Previous
          </Button>
          <Button disabled={same} aria-keyshortcuts="F7" onClick={() => handle.current?.goTo('next')}>
            <ArrowDown {...smallIcon} /> Next{' '}
            <kbd className="max-wide:hidden" translate="no">
              F7
            </kbd>
          </Button>
        </span>
      </div>
      <div className="compare-heads">
        <Head side={left} />
        <Head side={right} />
      </div>
      <DiffEditor
        className="compare-body"
        options={{
          left: left.text,
          right: right.text,
          language: (prose ? null : (right.language ?? left.language)) ?? 'markdown',
          leftLanguage: prose ? null : left.language,
          editable: false,
          onDifferences: setPlaces,
        }}
        onReady={(ready) => (handle.current = ready)}
      />
      <PrintedText title={left.name} text={left.text} />
      <PrintedText title={right.name} text={right.text} />
    </>
  );
}

function Extent({ places, lines: { added, removed } }: { places: number | null; lines: CompareViewProps['lines'] }) {
  return (
    <>
      {places !== null && `${places} ${places === 1 ? 'difference' : 'differences'}, `}
      <span className="num">{added}</span> {added === 1 ? 'line' : 'lines'} added,{' '}
      <span className="num">{removed}</span> removed
    </>
  );
}

const Head = ({ side: { name, href, detail, cut } }: { side: ComparedSide }) => (
  <div>
    <h2>
      <Link href={href}>{name}</Link>
    </h2>
    <p className="text-12 text-ink-3">{detail}</p>
    {cut && <p className="text-12 text-ochre">{cut}</p>}
  </div>
);
