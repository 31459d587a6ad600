'use client';
/** The editor's container. It has the same height before and after Monaco loads. */
import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { Language } from '#contract/language/languages.ts';
import { Button } from '../controls/button.tsx';
import { loadEditor } from './load-editor.ts';
import type { EditorHandle, EditorOptions } from './mount/editor-handle.ts';

export interface CodeEditorProps {
  /** The language whose script loads alongside Monaco. */
  language: Language;
  /**
   * Called once, after Monaco has loaded. Resolves when the drafts are ready too, or to null if the page has closed
   * meanwhile.
   */
  options: () => Promise<EditorOptions | null>;
  /** Gets null when the editor goes. */
  onReady(handle: EditorHandle | null): void;
  /** Shown instead of the loaded editor, which keeps its state. */
  cover: ReactNode;
}

type Loading = { kind: 'loading' } | { kind: 'ready' } | { kind: 'failed'; tries: number };

export function CodeEditor({ language, options, onReady, cover }: CodeEditorProps) {
  const container = useRef<HTMLDivElement>(null);
  const [loading, setLoading] = useState<Loading>({ kind: 'loading' });
  const [tries, setTries] = useState(0);
  const mount = useRef({ language, options, onReady });
  useEffect(() => {
    mount.current = { language, options, onReady };
  });

  useEffect(() => {
    let gone = false;
    let handle: EditorHandle | undefined;
    const mountIt = async () => {
      const { mountEditor } = await loadEditor(mount.current.language);
      if (gone) return;
      const options = await mount.current.options();
      if (gone || !options || !container.current) return;
      handle = mountEditor(container.current, options);
      setLoading({ kind: 'ready' });
      mount.current.onReady(handle);
    };
    mountIt().catch(() => !gone && setLoading({ kind: 'failed', tries }));
    return () => {
      gone = true;
      mount.current.onReady(null);
      handle?.dispose();
    };
  }, [tries]);

  return (
    <div className="relative min-h-0 flex-1 overflow-hidden" aria-busy={loading.kind === 'loading'}>
      <div
        ref={container}
        className="absolute inset-0 inert:opacity-0"
        inert={Boolean(cover)}
        data-editor={loading.kind}
        translate="no"
      />
      {cover && <div className="relative m-4">{cover}</div>}
      {loading.kind === 'loading' && <Placeholder />}
      {loading.kind === 'failed' && (
        <div className="note note-ochre relative m-4" role="alert">
          <span>
            <b>Couldn’t load the editor.</b> Your work is safe.
            <br />
            <Button className="mt-2" onClick={() => (setLoading({ kind: 'loading' }), setTries(loading.tries + 1))}>
              Try again
            </Button>
          </span>
        </div>
      )}
    </div>
  );
}

const widths = ['34%', '52%', '44%', '61%', '28%', '47%', '39%'];

function Placeholder() {
  return (
    <div className="skeleton absolute inset-0 py-1 pl-15" role="status">
      <span className="sr-only">The editor is loading.</span>
      {widths.map((width, line) => (
        <i key={line} style={{ width }} />
      ))}
    </div>
  );
}
