'use client';
/** Refreshes the cohort's page when something happens, at most once a second. Typed text, choices and focus stay. */
import { useEffect, useRef, useState } from 'react';
import { z } from 'zod';
import { useEventStream } from '#ui/browser/use-event-stream.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';

const everyMs = 1000;

/** `pulse`: the cohort's pulse when this page was rendered. */
export function LiveCohort({ cohort, pulse }: { cohort: string; pulse: string }) {
  const { refreshing, refresh } = useRefresh();
  const [told, setTold] = useState(pulse);
  /** Each pulse causes one refresh, which may bring an even newer one. */
  const followed = useRef(pulse);
  const refreshedAt = useRef(-Infinity);
  useEventStream(`/api/cohorts/${cohort}/events`, (state) => setTold(z.string().parse(state)));
  useEffect(() => {
    if (refreshing || told === followed.current || told === pulse) return;
    const follow = () => {
      followed.current = told;
      refreshedAt.current = performance.now();
      refresh();
    };
    const timer = setTimeout(follow, Math.max(0, refreshedAt.current + everyMs - performance.now()));
    return () => clearTimeout(timer);
  }, [told, pulse, refreshing, refresh]);
  return null;
}
