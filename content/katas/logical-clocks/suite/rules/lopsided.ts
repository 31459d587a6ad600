/** The part of `queued-messages-arrive` that only a long queue puts to the test. */
import { at, finding } from '#grader/check/finding.ts';
import type { Rule } from '#grader/kit/scenario/rule.ts';
import type { Dropped } from '../books/dropped.ts';
import { queuedMessagesArrive } from './randomness.ts';
import type { Simulated } from './simulate.ts';

export interface Lopsided extends Simulated {
  dropped: Dropped | undefined;
}

export const noMessageDropsOut: Rule<Lopsided> = {
  ...queuedMessagesArrive,
  reached: ({ dropped }) => dropped !== undefined,
  check({ simulate, ticks, trace, books, dropped }) {
    // Other rules report a trace that is short, or whose messages contradict each other.
    if (!dropped || !books || trace.length !== ticks) return null;
    const { sender, sent, missing, caughtUpAt, runs } = dropped;
    const found = finding`Process ${sender} sent ${sent} messages in a row, and ${missing.length} of them never arrived, starting with the one that it sent ${at(missing[0]!)}. Process ${1 - sender} had received all the others, and a later one, ${at(caughtUpAt)}. The same messages went missing in all ${runs} runs of ${ticks} ticks that began this way: a queue must keep every message, however many are waiting.`;
    return { ...found, by: simulate as object };
  },
};
