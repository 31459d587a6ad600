/** Lays out the records that a lane holds, as one stroke per write and another if it outstays its expiry. */
import type { Records } from '#content/words/diagram-words.ts';
import type { RecordStroke } from './lanes.ts';
import type { TimeScale } from './time-scale.ts';

/** Pixels between the strokes of two keys. Keys beyond `most` share the last track. */
const apart = 10;
const most = 3;

export function layoutRecords({ writes }: Records, x: number, scale: TimeScale, bottom: number): RecordStroke[] {
  const keys = [...new Set(writes.map(({ key }) => key))];
  const tracks = Math.min(keys.length, most);
  return keys.flatMap((key, index) => {
    const ofKey = writes.filter((write) => write.key === key);
    const track = x + (Math.min(index, most - 1) - (tracks - 1) / 2) * apart;
    return ofKey.flatMap(({ event, record }, place): RecordStroke[] => {
      if (!record) return [];
      const next = ofKey[place + 1];
      const y1 = scale.ys[event]!;
      const end = Math.min(bottom, next ? scale.ys[next.event]! : bottom);
      const yOf = (moment: number) =>
        moment === Infinity ? end : Math.max(y1, Math.min(end, expiryAt(scale, moment)));
      const alive = { x: track, y1, y2: yOf(record.expires ?? Infinity), look: record.look };
      if (record.expires === Infinity) return [alive, { ...alive, look: 'endless' }];
      const gone = record.gone === undefined ? alive.y2 : yOf(record.gone);
      return gone > alive.y2 ? [alive, { x: track, y1: alive.y2, y2: gone, look: 'expired' }] : [alive];
    });
  });
}

/**
 * A record that expires during skipped time lasts until the break. Drawn in proportion, an hour of a day would look
 * like no time at all.
 */
function expiryAt(scale: TimeScale, moment: number): number {
  const after = scale.next(moment);
  return scale.breaks.find(({ next }) => next === after)?.y ?? scale.at(moment);
}
