import { expect, test } from 'vitest';
import type { Call, Environment, Fate, Instance, Observer } from './schedule.ts';
import { World } from './world.ts';

/** Two passive nodes, whose `tell` sends the other a number. The moments are at 10 and 15 ms, and a message takes 5. */
function play(
  moment: (index: number, world: World<number, number>, lines: string[]) => Iterator<Call>,
  fates: Fate[] = [],
) {
  const lines: string[] = [];
  const observer: Observer<number, number> = {
    create(node, environment) {
      expect(Object.keys(environment)).toEqual(['id', 'peers', 'send', 'disk']);
      const tell = (number: number) => (environment as Environment<number, number>).send(1 - node, number);
      return { tell, receive: () => undefined } as object as Instance<number>;
    },
    afterStep({ at, call, received }) {
      if (call) lines.push(`${at} tell ${call.given[0]}`);
      if (received) lines.push(`${at} hear ${received.message}`);
      return true;
    },
    moment: (index) => moment(index, world, lines),
  };
  const world = new World(
    { passive: true, readMessage: Number, copyMessage: Number, readDisk: Number, copyDisk: Number },
    observer,
  );
  const network = { delayMinMs: 5, delayMaxMs: 5, loss: 0, duplication: 0, spike: 0, spikeMs: 0 };
  const cluster = { ids: [0, 1], disks: [null, null], seed: 1, commonDraws: 0, faults: [] };
  const ending = world.execute({ ...cluster, network, fates, moments: [10, 15], calmAt: 0, endAt: 100 }, []);
  expect(ending).toEqual({ kind: 'ended' });
  return lines;
}

const tell = (number: number): Call => ({ what: 'call', node: 0, method: 'tell', given: [number] });

test('the world asks for each call after the one before, and lets no message come between them', () => {
  const lines = play(
    function* (index, _, soFar) {
      if (index > 0) return;
      yield tell(soFar.length);
      yield tell(soFar.length);
    },
    [{ from: 0, to: 1, nth: 0, outcome: 0 }],
  );
  expect(lines).toEqual(['10 tell 0', '10 tell 1', '10 hear 0', '15 hear 1']);
});

test('a network that has calmed down ignores later fates, and says when its last late message arrives', () => {
  const lines = play(
    function* (index, world) {
      yield tell(index === 0 ? 0 : world.calmDown());
    },
    [
      { from: 0, to: 1, nth: 0, outcome: 60 },
      { from: 0, to: 1, nth: 1, outcome: 'drop' },
    ],
  );
  expect(lines).toEqual(['10 tell 0', '15 tell 70', '20 hear 70', '70 hear 0']);
});
