/** Takes the measurements that the options ask for, each version in an installation of its own. */
import { availableParallelism, cpus, loadavg, totalmem, type } from 'node:os';
import { OperatorError } from '#contract/command/failure.ts';
import { findChromium } from '#ops/build/chromium.ts';
import { type Costs, measureCosts, warmUp } from './costs.ts';
import { type TouredSite, tourSite } from './gather.ts';
import { holdLesson, type LessonFigures } from './lesson.ts';
import { canMeter } from './meter.ts';
import type { Options } from './options.ts';
import { requireDurable } from './rows.ts';
import { type RunningSite, startSite } from './running-site.ts';
import { compareCosts, sizeClasses, type Sizing } from './sizing.ts';
import { buildVersions, type Version } from './versions.ts';

/** What was not measured is missing. */
export interface LoadFigures extends Pick<Options, 'learners' | 'seconds' | 'seed' | 'habits'>, Partial<LessonFigures> {
  machine: string;
  /** False on a machine without Chromium, where learners fetch no files and no prefetches. */
  fetchesFiles: boolean;
  costs?: Costs;
  sizing?: Sizing[];
  against?: { commit: string; costs: Costs; ratios: ReturnType<typeof compareCosts> };
}

type Log = (line: string) => void;

export async function measureLoad(options: Options, log: Log): Promise<LoadFigures> {
  const { learners, seconds, seed, habits, phases } = options;
  if (!canMeter && (options.kill || options.against !== undefined || !phases.includes('lesson')))
    throw new OperatorError('only the lesson runs on this system, without --kill or --against; the rest needs Linux.');
  const [machine, chromium] = [describeMachine(), findChromium()];
  const [own, other] = await buildVersions(options.against, log);
  const { costs: [costs, otherCosts] = [], lesson } = await measureSites(own, other, chromium, options, log);
  return {
    ...{ learners, seconds, seed, habits, machine, fetchesFiles: chromium !== undefined },
    ...lesson,
    ...{ costs, sizing: costs && sizeClasses(costs) },
    against: other &&
      costs &&
      otherCosts && { commit: other.name, costs: otherCosts, ratios: compareCosts(costs, otherCosts) },
  };
}

async function measureSites(
  own: Version,
  other: Version | undefined,
  chromium: string | undefined,
  options: Options,
  log: Log,
): Promise<{ costs?: Costs[]; lesson?: LessonFigures }> {
  const [wantsCosts, wantsLesson] = [options.phases.includes('costs') && canMeter, options.phases.includes('lesson')];
  const running: RunningSite[] = [];
  const start = async (version: Version): Promise<TouredSite> => {
    log(`Starting ${version.name}${chromium ? ', and recording what Chromium fetches from it' : ''} …`);
    const site = await startSite(version, version === own ? 'built-in' : 'lent');
    running.push(site);
    await requireDurable(site.database);
    return tourSite(site, chromium);
  };
  try {
    const site = await start(own);
    const sites = other ? [site, await start(other)] : [site];
    log(wantsCosts ? 'Warming up, and measuring what each kind of request costs …' : 'Warming up …');
    const costs = wantsCosts ? await measureCosts(sites, options) : void (await warmUp(site, options));
    for (const finished of running.splice(1)) await finished.stop();
    return { costs, lesson: wantsLesson ? await holdLesson(site, options, log) : undefined };
  } finally {
    await Promise.all(running.map((site) => site.stop()));
  }
}

/** Whether the database is wrong, or a killed part stayed dead. */
export const hasFailed = ({ faults, kills = [] }: LoadFigures): boolean =>
  Object.values(faults ?? {}).some((count) => count !== 0) ||
  kills.some(({ backAfterSeconds }) => backAfterSeconds === null);

function describeMachine(): string {
  const processors = `${availableParallelism()} × ${cpus()[0]?.model.trim() ?? 'unknown processor'}`;
  const memory = `${(totalmem() / 2 ** 30).toFixed(0)} GiB`;
  return `${processors}, ${memory}, ${type()}, Node.js ${process.versions.node}, load ${loadavg()[0]!.toFixed(1)} beforehand`;
}
