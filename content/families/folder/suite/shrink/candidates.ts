/** Which candidates the judge tries as it shrinks a failing execution, and in which order. */
import type { Plan, Shown } from '#grader/kit/scenario/scenario.ts';
import type { Played } from '../play/findings.ts';
import type { Kata } from '../play/context.ts';
import { type Fate, lossAs, type Script } from '../play/script.ts';
import { type Shrinkable, shrinkable, wholeScript, writtenOut } from '../play/shrinkable.ts';
import type { SceneSchedule } from '../schedules/scenes.ts';
import type { Seeded } from '../schedules/seeded.ts';
import { type Order, type Step, stepsIn } from '../play/order.ts';
import { shorterOrders } from './shorter-orders.ts';
import {
  looseScript,
  plainerScripts,
  quickerScripts,
  shorterScripts,
  smallerScripts,
  trimmedScripts,
} from './scripts.ts';

export type Schedule = Seeded | Script | Order | SceneSchedule;

/** `steps` is there only while the judge shrinks, because most failing executions are never shrunk. */
export type Kept = Shrinkable & { steps?: Step[] };

type Shrinking = Pick<
  Plan<Schedule, Played, Kept>,
  'readableEventsMax' | 'kept' | 'smaller' | 'shorter' | 'writtenOut'
>;

/** A flood of more messages is too dear to follow as an order, and too large to write out before it is shrunk. */
const messagesMax = 10_000;
/** In a shorter execution, the budget is enough to try every script first. */
const longSteps = 25;

export function shrinkingFor({ description: { faults, nodes }, author }: Kata): Shrinking {
  /** A slow message is the earlier stage's fault, so it is preferred to a lost one. */
  const withheld: Fate | undefined = faults.includes('reordering')
    ? 'slow'
    : faults.includes(lossAs(faults))
      ? 'lost'
      : undefined;

  /** Null if the failure needs the whole time to settle. */
  function failedAt(shown: Shown<Kept>): number | null {
    const { times } = shown.observed!;
    if (shown.kind === 'crashed') return times.at(-1)!;
    return author.outline.eventually.has(shown.ruleId) ? null : times[Math.max(...shown.finding.causes)]!;
  }

  function orders(shown: Shown<Kept>): Iterable<Order> {
    if (shown.kind === 'crashed' || !shown.observed.steps) return [];
    const { cluster, steps } = shown.observed;
    return shorterOrders({ kind: 'order', cluster, steps }, shown.finding.causes, nodes.min);
  }

  /** Most changes to such a program's script rename its later messages, so its orders get the budget first. */
  const isLongAndTicking = (shown: Shown<Kept>): boolean =>
    shown.kind === 'broken' && failedAt(shown) !== null && ticksForLong(shown.observed.steps ?? []);

  return {
    // Figure 8 of the Raft paper takes about 35.
    readableEventsMax: 45,
    kept(played) {
      const { cluster, mail } = played.execution;
      const mayOrder =
        author.isShrinking && withheld === 'slow' && mail.letters.length <= messagesMax && !cluster.scene;
      return { ...shrinkable(played), ...(mayOrder && { steps: stepsIn(played) }) };
    },
    *smaller(schedule, shown) {
      const played = shown.observed;
      // A rule may rely on all that a scene does.
      if (!played || schedule.kind === 'scene') return;
      const at = failedAt(shown);
      // A rule may cite an earlier event than the one that broke it.
      if (schedule.kind !== 'script') return yield* [writtenOut(played, at), wholeScript(played)];
      yield* trimmedScripts(schedule, played, at);
      const script = looseScript(schedule, played, at);
      if (isLongAndTicking(shown)) return yield* plainerScripts(script);
      yield* smallerScripts(script, nodes.min);
      yield* plainerScripts(script);
      yield* quickerScripts(script);
    },
    *shorter(schedule, shown) {
      const played = shown.observed;
      if (!played || schedule.kind !== 'script' || !withheld) return;
      const at = failedAt(shown);
      if (at === null) return;
      const areOrdersFirst = isLongAndTicking(shown);
      if (areOrdersFirst) {
        yield* orders(shown);
        yield* smallerScripts(looseScript(schedule, played, at), nodes.min);
      }
      yield* shorterScripts(played, at, withheld);
      if (!areOrdersFirst) yield* orders(shown);
    },
    writtenOut(schedule, played) {
      const isFlood = schedule.kind === 'seeded' && played.letters.length > messagesMax;
      return schedule.kind === 'script' || schedule.kind === 'scene' || isFlood ? schedule : wholeScript(played);
    },
  };
}

/** Whether there are many steps, and a timer makes a node send before it has heard anything, as in an election. */
function ticksForLong(steps: readonly Step[]): boolean {
  const firsts = Map.groupBy(steps, ({ node }) => node)
    .values()
    .map(([first]) => first!);
  return steps.length > longSteps && firsts.some((step) => step.kind === 'timer' && step.type !== '');
}
