'use client';
/** Fills the screen, or the window if the browser allows no more. Leaving full screen leaves the page. */
import { useRouter } from 'next/navigation';
import { useEffect } from 'react';

/**
 * Resolves once the page is in full screen, or the browser has refused, as it does on an iPhone or without a user
 * gesture.
 */
export const fillScreen = async (): Promise<void> => {
  if (!document.fullscreenElement) await document.documentElement.requestFullscreen?.().catch(() => undefined);
};

export function useFullScreen(back: string): { enter(): void; leave(): void } {
  const router = useRouter();
  useEffect(() => {
    // In full screen the browser swallows Escape, and only reports the change.
    const onChange = () => document.fullscreenElement ?? router.push(back);
    document.addEventListener('fullscreenchange', onChange);
    return () => document.removeEventListener('fullscreenchange', onChange);
  }, [router, back]);
  return {
    enter: () => void fillScreen(),
    leave: () => (document.fullscreenElement ? void document.exitFullscreen() : router.push(back)),
  };
}
