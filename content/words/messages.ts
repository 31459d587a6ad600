/** The messages that an event sends. */
import type { TraceEvent, TraceMessage } from '../../contract/trace.ts';

/** Whether nobody receives a send of `simulate()`. Its trace names a receiver only by the receive, so such a send has no message to draw. */
export const isUnreceived = ({ kind, message }: TraceEvent): boolean => kind === 'send' && message === undefined;

/** What an event sent: its own message where sending is an event, what its handler sent where it is not. */
export const messagesSent = ({ kind, message, sent }: TraceEvent): readonly TraceMessage[] =>
  kind === 'send' && message ? [message] : (sent ?? []);
