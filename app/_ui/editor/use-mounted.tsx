/** Loads the editor lazily, mounts one of its views in a container, and disposes of the view on unmount. */
import { useEffect, useRef, useState, type RefObject } from 'react';
import { Button } from '../controls/button.tsx';

type Mount<Options, Handle> = (container: HTMLElement, options: Options) => Handle;

interface Mounted {
  container: RefObject<HTMLDivElement | null>;
  state: 'loading' | 'ready' | 'failed';
  retry(): void;
}

/**
 * Reads `options` and `onReady` once, when the module arrives. `load` must be stable: a new function mounts the view
 * again.
 */
export function useMounted<Options, Handle extends { dispose(): void }>(
  load: (options: Options) => Promise<Mount<Options, Handle>>,
  options: Options,
  onReady?: (handle: Handle) => void,
): Mounted {
  const container = useRef<HTMLDivElement>(null);
  const latest = useRef({ options, onReady });
  useEffect(() => {
    latest.current = { options, onReady };
  });
  const [state, setState] = useState<Mounted['state']>('loading');
  const [tries, setTries] = useState(0);
  useEffect(() => {
    let gone = false;
    let handle: Handle | null = null;
    load(latest.current.options).then(
      (mount) => {
        if (gone || !container.current) return;
        handle = mount(container.current, latest.current.options);
        setState('ready');
        latest.current.onReady?.(handle);
      },
      () => !gone && setState('failed'),
    );
    return () => {
      gone = true;
      handle?.dispose();
    };
  }, [load, tries]);
  const retry = () => {
    setState('loading');
    setTries(tries + 1);
  };
  return { container, state, retry };
}

export const NotLoaded = ({ children, retry }: { children: string; retry(): void }) => (
  <p className="note note-ochre relative m-4" role="alert">
    <span>
      <b>{children}</b> Your work is safe. <Button onClick={retry}>Try again</Button>
    </span>
  </p>
);
