'use client';
/** Announces the current event once stepping pauses. A held key would otherwise queue hundreds of sentences. */
import { useEffect, useRef, useState } from 'react';
import { enumerated, inLine } from '#content/words/reading.ts';
import type { Narration } from './narration.ts';

const restMs = 300;

export function Announcer({ narration, event }: { narration: Narration; event: number }) {
  const [said, setSaid] = useState('');
  const first = useRef(event);
  useEffect(() => {
    if (first.current === event) return;
    first.current = -1;
    const timer = setTimeout(() => {
      // Screen readers announce the slider themselves.
      if (!document.activeElement?.matches('input[type=range]')) setSaid(sentenceOf(narration, event));
    }, restMs);
    return () => clearTimeout(timer);
  }, [narration, event]);
  return (
    <p className="sr-only" role="status">
      {said}
    </p>
  );
}

function sentenceOf({ trace, names, telling, changes, when, violatedAt }: Narration, event: number): string {
  const { action, outcome } = telling.event(event);
  const fields = enumerated(changes(event).map((field) => inLine(field, 24)));
  const results = [outcome, fields && `Changes ${fields}`].filter(Boolean).map((result) => ` ${result}.`);
  const broken = event === violatedAt ? ' The rule breaks here.' : '';
  return `${when(event)}. ${names.head(trace.events[event]!.node)}: ${action}.${results.join('')}${broken}`;
}
