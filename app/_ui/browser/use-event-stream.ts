'use client';
/** An event stream that a component follows while it is mounted. */
import { useEffect, useRef } from 'react';
import { followStream } from './event-stream.ts';

/** Calls `onState` with each state that the stream at `path` sends, unchecked. */
export function useEventStream(path: string | null, onState: (state: unknown) => void): void {
  const tell = useRef(onState);
  useEffect(() => {
    tell.current = onState;
  });
  useEffect(() => {
    if (path === null) return;
    return followStream(path, { onState: (state) => tell.current(state) });
  }, [path]);
}
