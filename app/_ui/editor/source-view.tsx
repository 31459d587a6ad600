'use client';
/**
 * A read-only source view that grows with its content, up to a limit. It reads its options once, so change its `key` to
 * apply new ones.
 */
import { loadEditor } from './load-editor.ts';
import type { SourceOptions } from './mount/mount-source.ts';
import { NotLoaded, useMounted } from './use-mounted.tsx';
import './source-view.css';

/** The line height, and the padding above and below plus a scrollbar. Both must match appearance.ts. */
const linePx = 20;
const aroundPx = 30;

const load = async ({ language }: SourceOptions) => (await loadEditor(language)).mountSource;

export function SourceView({ options }: { options: SourceOptions }) {
  const { container, state, retry } = useMounted(load, options);
  const lines = options.source.split(/\r\n|\r|\n/).length;
  return (
    <div className="source-view" style={{ height: lines * linePx + aroundPx }} aria-busy={state === 'loading'}>
      <div ref={container} className="absolute inset-0" data-source={state} translate="no" />
      {state === 'failed' && <NotLoaded retry={retry}>Couldn’t display the source.</NotLoaded>}
    </div>
  );
}
