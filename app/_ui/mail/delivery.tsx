'use client';
/** What became of a mail. */
import { CircleDashed, X } from 'lucide-react';
import { useEffect } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { Delivery } from '#contract/installation/mail-delivery.ts';
import { useRefresh } from '../browser/use-refresh.ts';
import { Held, Status } from '../signs/status.tsx';
import { Moment } from '../time/moment.tsx';

export function DeliveryStatus({ delivery: { state, atMs, problem } }: { delivery: Delivery }) {
  return (
    <>
      {state === 'sent' ? (
        <Held small>
          Emailed <Moment ms={atMs} />
        </Held>
      ) : state === 'failed' ? (
        <Status small tone="broken" glyph={X}>
          Email failed
        </Status>
      ) : (
        <Status small tone="caution" glyph={CircleDashed}>
          {problem === null ? 'Waiting to send' : 'Will try again'}
        </Status>
      )}
      {problem !== null && (
        <span className="block whitespace-normal wrap-anywhere text-ink-2">{visibleText(problem)}</span>
      )}
    </>
  );
}

/** Refreshes the page while one of these mails waits, ever less often. */
export function FollowDeliveries({ deliveries }: { deliveries: readonly (Delivery | null | undefined)[] }) {
  const { refresh } = useRefresh();
  const newestMs = Math.max(0, ...deliveries.map((one) => (one?.state === 'waiting' ? one.atMs : 0)));
  useEffect(() => {
    if (newestMs === 0) return;
    let timer: ReturnType<typeof setTimeout>;
    const wait = (ms: number): void => {
      timer = setTimeout(() => {
        if (!document.hidden) refresh();
        wait(Math.min(1.5 * ms, 30_000));
      }, ms);
    };
    wait(1500);
    return () => clearTimeout(timer);
  }, [newestMs, refresh]);
  return null;
}
