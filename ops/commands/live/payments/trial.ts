/** A payments kata's live run: two servers go through the drill, on one store. */
import type { Trial } from '../run-live.ts';
import { skippingClock } from './clock.ts';
import { drill } from './drill.ts';
import { type Findings, findingsOf, type Played } from './findings.ts';
import { startFleet } from './fleet.ts';
import { keepServing } from './keep.ts';
import { resultText } from './result-text.ts';
import { openStore } from './stores/open-store.ts';
import type { RealStore } from './stores/real-store.ts';

/** A handler may rely on a call taking at most 30 s. If the machine comes near that, a violation proves nothing. */
const stallMsMax = 20_000;

export function paymentsTrial(): Trial<Findings> {
  const played: Played[] = [];
  let store: RealStore | undefined;
  return {
    exports: { handlePayment: 'function' },
    processes: 'two servers',
    async play(stage) {
      store = await openStore(stage.server);
      await store.empty();
      const clock = skippingClock(store.age);
      const fleet = startFleet(stage, clock);
      try {
        for await (const step of drill({ fleet, store, clock, tell: stage.tell })) played.push(step);
      } catch (error) {
        return fleet.failure ?? { kind: 'internal-error', message: (error as Error).message };
      } finally {
        await fleet.remove();
      }
      if (fleet.slowestMs <= stallMsMax || findingsOf(played).violations.length === 0) return undefined;
      return {
        kind: 'internal-error',
        message: `The machine held the run up for over ${stallMsMax / 1_000} s. Try again.`,
      };
    },
    findings: () => findingsOf(played),
    text: resultText,
    async keep(stage) {
      await store!.empty();
      await keepServing(stage);
    },
    remove: async () => store?.close(),
  };
}
