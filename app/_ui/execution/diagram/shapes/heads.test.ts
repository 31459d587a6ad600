import { expect, test } from 'vitest';
import { layoutSpaceTime } from '../layout/layout.ts';
import { textWidth } from './text-width.ts';

test.each(['Store', 'Redis', 'DynamoDB'])(
  'on a phone, the names of up to seven requests and %s stay apart',
  (store) => {
    for (let requests = 1; requests <= 7; requests++) {
      const lanes = [...Array.from('ABCDEFG'.slice(0, requests), (letter) => `Request ${letter}`), store, 'Processor'];
      const { heads } = layoutSpaceTime({ nodes: lanes.length, lanes, events: [] }, { size: 'mini', width: 358 });
      const ordered = heads.toSorted((one, other) => one.x - other.x);
      for (const [place, { x, text }] of ordered.slice(1).entries()) {
        const left = ordered[place]!;
        expect(x - left.x - textWidth(left.text + text, 13) / 2).toBeGreaterThanOrEqual(8);
      }
    }
  },
);
