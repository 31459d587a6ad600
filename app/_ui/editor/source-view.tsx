'use client';
/**
 * A read-only source view that grows with its content, up to a limit. It reads its options once, so change its `key` to
 * apply new ones.
 */
import { Button } from '../controls/button.tsx';
import { loadEditor } from './load-editor.ts';
import type { SourceHandle, SourceOptions } from './mount/mount-source.ts';
import { useMounted } from './use-mounted.ts';

interface SourceViewProps {
  options: SourceOptions;
  onReady?(handle: SourceHandle): void;
}

/** The line height, and the padding above and below plus a scrollbar. Both must match appearance.ts. */
const linePx = 20;
const aroundPx = 30;

const load = async ({ language }: SourceOptions) => (await loadEditor(language)).mountSource;

export function SourceView({ options, onReady }: SourceViewProps) {
  const { container, state, retry } = useMounted(load, options, onReady);
  const lines = options.source.split(/\r\n|\r|\n/).length;
  return (
    <div className="source-view" style={{ height: lines * linePx + aroundPx }} aria-busy={state === 'loading'}>
      <div ref={container} className="absolute inset-0" data-source={state} translate="no" />
      {state === 'failed' && (
        <p className="note note-ochre relative m-4" role="alert">
          <span>
            <b>Couldn’t display the source.</b> Your work is safe. <Button onClick={retry}>Try again</Button>
          </span>
        </p>
      )}
    </div>
  );
}
