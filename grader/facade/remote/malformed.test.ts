// @slow
import { expect, test } from 'vitest';
import type { Frame } from '#contract/judge/program-protocol.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { randomOf } from '#grader/sim/random.ts';
import { corruptions } from '../testing/corruptions.ts';
import type { Tap } from '../testing/in-process-transport.ts';
import { complaintsIn, tappedJudge, tappedSolutions } from '../testing/tapped-judge.ts';

const schedules = byDepth(2, 12);
const casesPerCorruption = byDepth(2, 40);

/** Names each frame of a life by its place, such as "txn 2". A program with a fault there is deterministic. */
function atPlaces(change: (place: string, frame: Frame) => Frame[] | undefined): () => Tap {
  return () => {
    const counts = new Map<string, number>();
    return {
      call(frame) {
        const kind = String(frame[0] === 'call' ? frame[3] : frame[0] === 'ask' ? frame[2] : frame[0]);
        counts.set(kind, (counts.get(kind) ?? 0) + 1);
        return change(`${kind} ${counts.get(kind)}`, frame) ?? [frame];
      },
    };
  };
}

/** JavaScript's own words can only come from our code, because the solution is right. */
const internalError = /RangeError|SyntaxError|Cannot (read|convert)|is not (a function|iterable)/;

test.each(Object.keys(tappedSolutions))(
  'no malformed frame gives %s an internal error or a pass',
  { timeout: 600_000 },
  async (kata) => {
    const judge = await tappedJudge(kata);
    const frames = new Map<string, Frame>();
    const noting = atPlaces((place, frame) => {
      frames.set(place, frame);
      return undefined;
    });
    expect(complaintsIn(await judge(schedules, (counts) => (counts ? noting() : {})))).toEqual([]);

    const random = randomOf(1);
    for (const [name, corrupt] of Object.entries(corruptions)) {
      const places = [...frames].filter(([, frame]) => corrupt(frame).length > 0);
      for (let count = 0; count < casesPerCorruption && places.length > 0; count++) {
        const [chosen, example] = random.pick(places);
        const way = random.below(corrupt(example).length);
        const corrupting = atPlaces((place, frame) => (place === chosen ? corrupt(frame)[way] : undefined));
        const complaints = complaintsIn(await judge(schedules, corrupting)).join('\n');
        const label = `${name} (way ${way}) at ${chosen}`;
        expect.soft(complaints, label).not.toBe('');
        expect.soft(complaints, label).not.toMatch(internalError);
      }
    }
  },
);
