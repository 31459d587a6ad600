/** Words for the events that any node has, whatever its protocol. */
import { capitalised } from '#content/words/reading.ts';
import type { EventWords } from '#content/words/telling.ts';
import { bringsBack, faults, isNodeFault, takesDown } from '#contract/verdict/faults.ts';
import type { TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

/** Builds an event's words from its action, its outcome, its label and its label on a phone. */
export const said = (action: string, outcome = '', label: readonly string[] = [], brief = ''): EventWords => ({
  action,
  outcome,
  label,
  brief,
});

/** The events that a kata tells itself. A `Moment` is an event, with the context that those words need. */
interface OwnEvents<Moment> {
  starts: (moment: Moment) => EventWords;
  restarts: (moment: Moment) => EventWords;
  /** `action` and `label` name the fault: "Crashes" and "crashes". */
  goesDown: (moment: Moment, action: string, label: string) => EventWords;
  receives: (moment: Moment, message: TraceMessage) => EventWords;
  /** A timer fires, or the judge calls the node. */
  acts: (moment: Moment) => EventWords;
}

export function clusterEvent<Moment extends { event: TraceEvent }>(moment: Moment, own: OwnEvents<Moment>): EventWords {
  const { kind, message } = moment.event;
  if (isNodeFault(kind)) {
    if (bringsBack(kind)) return own.restarts(moment);
    const action = capitalised(faults[kind].verb);
    const label = faults[kind].verb.replace(/^is /, '');
    return takesDown(kind) ? own.goesDown(moment, action, label) : said(action, '', [label], label);
  }
  switch (kind) {
    case 'start':
      return own.starts(moment);
    case 'receive':
      return message ? own.receives(moment, message) : said('Receives a message');
    case 'timer':
    case 'local':
    case 'send':
      return own.acts(moment);
    case 'partition':
      return said('Is cut off', '', ['cut off'], 'cut off');
    case 'heal':
      return said('Is reachable again', '', ['reachable again'], 'reachable');
    case 'drop':
      return said('A message to it is lost');
    case 'duplicate':
      return said('A message to it is duplicated');
    default:
      return kind satisfies never;
  }
}
