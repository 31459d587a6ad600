/** A trace's events, as the public checks and a run's summary read them. */
import { member } from '#content/words/reading.ts';
import { duration } from '#content/words/time.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { Citation } from '#grader/check/finding.ts';
import { letterOf } from './schedule.ts';

export interface Moment extends TraceEvent {
  index: number;
  /** Its node's letter. */
  who: string;
  when: Citation;
  /** Set if its node leads afterwards. */
  token: number | undefined;
  did(action: string): boolean;
}

export const momentsOf = ({ events }: Trace): Moment[] =>
  events.map((event, index) => {
    const { token } = event.state;
    const actions = event.ledger?.['deeds'];
    return {
      ...event,
      index,
      who: letterOf(event.node),
      when: new Citation(index, `at ${duration(event.at)}`),
      token: typeof token === 'number' ? token : undefined,
      did: (action) => Array.isArray(actions) && actions.some((one) => member(one, 'kind') === action),
    };
  });

export const takesTheLead = (moment: Moment): boolean => moment.did('lead') && moment.token !== undefined;
