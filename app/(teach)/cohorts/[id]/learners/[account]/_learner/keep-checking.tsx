'use client';
import { useRouter } from 'next/navigation';
import { useEffect } from 'react';

/** How often the page checks for saves, starts and ends. */
const refreshMs = 15_000;

export function KeepChecking(): null {
  const router = useRouter();
  useEffect(() => {
    const refreshing = setInterval(() => document.visibilityState === 'visible' && router.refresh(), refreshMs);
    return () => clearInterval(refreshing);
  }, [router]);
  return null;
}
