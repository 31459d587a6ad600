/** Words for a request and its reply. */
import type { Phrases } from '#content/families/cluster/words/table.ts';
import { inLine, member } from '#content/words/reading.ts';
import type { MessageWords } from '#content/words/telling.ts';
import type { TraceMessage } from '#contract/verdict/trace.ts';
import { entriesIn, quoted } from './replica.ts';

export function logMessage({ type, body }: TraceMessage): MessageWords & Phrases {
  const field = (name: string): string => inLine(member(body, name), 8);
  if (type === 'AppendEntries') {
    const entries = quoted(entriesIn(member(body, 'entries')));
    const after = field('prevLogIndex');
    return {
      label: entries ? `${entries} after ${after}` : `heartbeat at ${after}`,
      brief: entries || 'heartbeat',
      received: `${entries || 'a heartbeat'} from`,
      sends: `sends ${entries || 'a heartbeat'} to`,
    };
  }
  return member(body, 'success') === true
    ? { label: `ack up to ${field('index')}`, brief: 'ack', received: 'an ack from', sends: 'sends an ack to' }
    : {
        label: `refusal at ${field('index')}`,
        brief: 'refusal',
        received: 'a refusal from',
        sends: 'sends a refusal to',
      };
}
