/** Lays out the records that a lane holds, as one stroke per write. */
import type { Records } from '../../../content/words/diagram-words.ts';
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
      const expires = record.expires === null ? bottom : expiryAt(scale, record.expires);
      const y2 = Math.min(bottom, expires, next ? scale.ys[next.event]! : bottom);
      return [{ x: track, y1: scale.ys[event]!, y2, look: record.look }];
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
