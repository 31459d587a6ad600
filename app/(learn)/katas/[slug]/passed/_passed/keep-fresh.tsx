'use client';
/** Asks for the page again whenever the learner returns to it: they may have started the clock in the meantime. */
import { useEffect } from 'react';
import { useFreshPage } from '../../../../../_ui/attempt/use-fresh-page.ts';
import { useRefresh } from '../../../../../_ui/use-refresh.ts';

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
