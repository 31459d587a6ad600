/** The messages that an event sends. */
import type { TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

/**
 * Whether a send is never received. If a trace names a receiver only in the receive event, such a send has no message
 * to draw.
 */
export const isUnreceived = ({ kind, message }: TraceEvent): boolean => kind === 'send' && message === undefined;

/** The messages that an event sent: its own if it is a send, otherwise those that its handler sent. */
export const messagesSent = ({ kind, message, sent }: TraceEvent): readonly TraceMessage[] =>
  kind === 'send' && message ? [message] : (sent ?? []);
