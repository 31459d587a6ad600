'use client';
/** An event stream that a component follows while it is mounted. */
import { useEffect, useRef, useState } from 'react';
import { followStream } from './event-stream.ts';

/** Calls `onState` with each state that the stream at `path` sends, unchecked. Returns false while it is lost. */
export function useEventStream(path: string | null, onState: (state: unknown) => void): boolean {
  const [isLive, setLive] = useState(true);
  const tell = useRef(onState);
  useEffect(() => {
    tell.current = onState;
  });
  useEffect(() => {
    if (path === null) return;
    return followStream(path, {
      onState: (state) => tell.current(state),
      onConnection: (connection) => setLive(connection === 'live'),
    });
  }, [path]);
  return isLive;
}
