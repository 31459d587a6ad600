'use client';
/** Asks for the page again whenever its reader returns: they may have started a clock or read a comment meanwhile. */
import { useEffect } from 'react';
import { useFreshPage } from './use-fresh-page.ts';
import { useRefresh } from './use-refresh.ts';

export function KeepFresh(): null {
  const { refresh } = useRefresh();
  useFreshPage();
  useEffect(() => {
    const onChange = () => document.visibilityState === 'visible' && refresh();
    document.addEventListener('visibilitychange', onChange);
    return () => document.removeEventListener('visibilitychange', onChange);
  }, [refresh]);
  return null;
}
