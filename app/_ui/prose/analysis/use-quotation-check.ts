'use client';
/**
 * Asks the server, after each pause in typing, whether a quotation occurs in the publisher's text. That text never
 * leaves the server.
 */
import { useEffect, useState } from 'react';
import type { Verbatim } from '#content/katas/outage-postmortem/findings.ts';

export type QuotationCheck = (given: {
  incident: string;
  quotation: string;
}) => Promise<{ kind: 'checked'; state: Verbatim } | { kind: 'later' }>;

const pauseMs = 600;

export type QuotationKnown = Verbatim | 'asking' | 'later';

/** The status of `quotation`, or `not-checked` if the text isn't `stored`. An empty quotation makes no request. */
export function useQuotationCheck(
  { incident, quotation, stored }: { incident: string; quotation: string; stored: boolean },
  check: QuotationCheck,
): QuotationKnown {
  const [told, setTold] = useState<{ quotation: string; known: QuotationKnown } | null>(null);
  const asks = stored && quotation.trim() !== '';
  useEffect(() => {
    if (!asks) return;
    let gone = false;
    const timer = setTimeout(() => {
      check({ incident, quotation }).then(
        (answer) => !gone && setTold({ quotation, known: answer.kind === 'checked' ? answer.state : 'later' }),
        () => !gone && setTold({ quotation, known: 'later' }),
      );
    }, pauseMs);
    return () => {
      gone = true;
      clearTimeout(timer);
    };
  }, [asks, incident, quotation, check]);
  if (!asks) return 'not-checked';
  return told?.quotation === quotation ? told.known : 'asking';
}
