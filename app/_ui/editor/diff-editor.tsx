'use client';
/** The container for a diff editor. It reads its options once, so change its `key` to apply new ones. */
import { loadEditor } from './load-editor.ts';
import type { DiffHandle, DiffOptions } from './mount/mount-diff.ts';
import { NotLoaded, useMounted } from './use-mounted.tsx';

interface DiffEditorProps {
  options: DiffOptions;
  onReady?(handle: DiffHandle): void;
  className?: string;
}

async function load({ language, leftLanguage = null }: DiffOptions) {
  const [editor] = await Promise.all([loadEditor(language === 'markdown' ? null : language), loadEditor(leftLanguage)]);
  return editor.mountDiff;
}

export function DiffEditor({ options, onReady, className = 'min-h-0 flex-1' }: DiffEditorProps) {
  const { container, state, retry } = useMounted(load, options, onReady);
  return (
    <div className={`relative ${className}`} aria-busy={state === 'loading'}>
      <div ref={container} className="absolute inset-0" data-diff={state} translate="no" />
      {state === 'failed' && <NotLoaded retry={retry}>Couldn’t load the comparison.</NotLoaded>}
    </div>
  );
}
