/** Words for the events on the store's lane: calls that take effect, and a failover. */
import { enumerated } from '#content/words/reading.ts';
import type { EventWords } from '#content/words/telling.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { answerInText, callWords, failureOf } from '../calls.ts';
import { keyInShort } from '../orders.ts';
import { keyLivesMs, type Write } from '../records.ts';
import type { PaymentsScene } from '../scene.ts';
import { expiryInWords, undoneIn } from './entries.ts';
import { foundIn, hasFailed, remarksOn } from './notes.ts';

type Label = Pick<EventWords, 'label' | 'brief'>;

const labelled = (brief: string, ...lines: (string | null)[]): Label => ({
  brief,
  label: lines.filter((line) => line !== null),
});

export function storeEvent(scene: PaymentsScene, index: number): EventWords {
  const event = scene.trace.events[index]!;
  if (!event.message) return failover(event);
  const letter = scene.names.short(event.message.from);
  const { listed, detail = '' } = callWords(scene, event.message);
  const write = scene.writeAt.get(index);
  return {
    action: `Receives ${letter}’s ${listed} ${detail}`.trimEnd(),
    outcome: [answerInText(scene, event).replace(/^answers/, 'returns'), ...remarksOn(event)].join(', '),
    ...(write ? written(scene, event, write, letter) : unchanged(scene, event, letter)),
  };
}

function failover(event: TraceEvent): EventWords {
  const undone = undoneIn(event);
  // "A’s claim and answer".
  const what = enumerated(
    undone.map((one, place) => (undone[place - 1]?.[0] === one[0] ? one.replace(/^\w’s /, '') : one)),
  );
  const outcome = `undoes ${what}`;
  return {
    action: 'Fails over',
    outcome,
    ...labelled('failover', 'failover', outcome.length > 24 ? 'undoes the latest writes' : outcome),
  };
}

function unchanged(scene: PaymentsScene, event: TraceEvent, letter: string): Label {
  const { refused, stale, expired } = event.ledger ?? {};
  const found = foundIn(event).replace(`${letter}’s`, 'its own');
  if (refused === true && expired === true) return labelled('expired', 'expired item', `still refuses ${letter}`);
  if (refused === true) return labelled('refused', `refuses ${letter}:`, `finds ${found}`);
  if (hasFailed(event)) return labelled('fails', failureOf(scene, event.sent![0]!).label);
  if (stale !== undefined) return labelled('stale read', 'stale read:', `finds ${found}`);
  return expired === true ? labelled('expired', 'expired, but still there') : labelled('');
}

/** A time to live that is this close to a day needs no mention. */
const usualWithinMs = 600_000;

function written({ writes }: PaymentsScene, event: TraceEvent, write: Write, letter: string): Label {
  const { key, record, before } = write;
  const despite = hasFailed(event) ? 'but the call fails' : null;
  const named = writes.some((other) => other.key !== key) ? keyInShort(key, 20) : null;
  if (!record) return labelled('deleted', `deleted by ${letter}`, despite ?? named);
  const expiry = expiryInWords(record, event.at);
  const isKept = before?.expires === record.expires;
  if (before?.value === record.value)
    return isKept
      ? labelled('same value', 'same value again', despite)
      : labelled('new expiry', expiry, despite ?? named);
  // A handler may release its key this way.
  if (record.expires! <= event.at) return labelled('expired', `${letter}’s write`, despite ?? expiry);
  const what = `${letter}’s ${record.status === 'completed' ? 'answer' : 'claim'}`;
  const replaced = before && before.expires! > event.at ? before : null;
  const usual = replaced?.expires ?? event.at + keyLivesMs;
  const odd = isKept || Math.abs(record.expires! - usual) <= usualWithinMs ? null : expiry;
  const over = replaced && replaced.by !== letter ? `replaces ${replaced.by}’s` : null;
  return labelled(what, record.response ? `${what}, ${record.response}` : what, despite ?? odd ?? over ?? named);
}
