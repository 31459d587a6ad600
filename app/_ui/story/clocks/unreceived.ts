import type { TraceEvent } from '../../../../contract/trace.ts';

/** Whether nobody receives a send of `simulate()`. Its trace names a receiver only by the receive, so such a send has no message to draw. */
export const isUnreceived = ({ kind, message }: TraceEvent): boolean => kind === 'send' && message === undefined;
