'use client';
/**
 * Full screen for a projector: the diagram fills the page, and the page the screen. If the browser refuses, as on an
 * iPhone, the page fills the window.
 */
import { useCallback, useEffect, useState } from 'react';

export function useFullScreen(): { isFull: boolean; toggleFull(): void } {
  const [isFull, setFull] = useState(false);
  useEffect(() => {
    // In full screen the browser swallows Escape, and only reports the change.
    const onChange = () => setFull(document.fullscreenElement !== null);
    document.addEventListener('fullscreenchange', onChange);
    return () => document.removeEventListener('fullscreenchange', onChange);
  }, []);
  const toggleFull = useCallback(() => {
    setFull(!isFull);
    const done = isFull
      ? document.fullscreenElement && document.exitFullscreen()
      : document.documentElement.requestFullscreen?.();
    done?.catch(() => undefined);
  }, [isFull]);
  return { isFull, toggleFull };
}
