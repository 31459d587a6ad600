/** Decides when an election has run for long enough that every promise in the contract has come due. */
import type { World } from '#grader/sim/service/world.ts';
import type { Clock } from './clock.ts';
import type { ElectionTypes } from './coordination.ts';
import { limits } from './limits.ts';
import type { Nodes } from './nodes.ts';
import type { Schedule } from './schedule.ts';

const lookEveryMs = 250;

export function watchForTheEnd(world: World<ElectionTypes>, clock: Clock, nodes: Nodes, schedule: Schedule): void {
  const { ttlMs, lastsMs, drains } = schedule;
  const isOver = (): boolean => {
    const { now } = world;
    const faultsEnd = world.history.outages.reduce((last, { until }) => Math.max(last, until), -Infinity);
    if (now <= faultsEnd + ttlMs + limits.tidyPlusMs) return false;

    const stopping = nodes.all.filter((node) => node.stopCalledAt !== undefined && node.process.condition !== 'down');
    const lastStop = Math.max(faultsEnd, ...stopping.map(({ stopCalledAt }) => stopCalledAt!));
    if (stopping.some(({ stoppedAt }) => stoppedAt === undefined)) return now > lastStop + limits.stopInTroubleMs;

    const leader = nodes.find('leader');
    if (leader && drains) {
      nodes.strike(leader, { kind: 'stop' });
      return false;
    }
    const started = nodes.all.reduce((last, { process }) => Math.max(last, process.life.startedAt), 0);
    if (!leader && nodes.running().length > 0) return now > Math.max(lastStop, started) + ttlMs + limits.recoverPlusMs;
    return stopping.every(({ stoppedAt }) => now > stoppedAt! + ttlMs + limits.tidyPlusMs);
  };
  const look = (): void => (isOver() ? world.end() : world.at(world.now + lookEveryMs, look));
  const restarts = schedule.faults.map((fault) => fault.at + (('ms' in fault && fault.ms) || 0));
  clock.at(Math.max(lastsMs, ...schedule.starts, ...restarts) + 1, look);
}
