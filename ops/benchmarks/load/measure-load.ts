/** Takes the measurements that the options ask for, each version in an installation of its own. */
import { compareLessons } from './phases.ts';
import { availableParallelism, cpus, loadavg, totalmem, type } from 'node:os';
import { OperatorError } from '#contract/command/failure.ts';
import { findChromium } from '#ops/build/chromium.ts';
import { type Costs, measureCosts, warmUp } from './costs.ts';
import { type Flushes, measureFlushes } from './flushes.ts';
import { holdLesson, type LessonFigures } from './lesson.ts';
import { canMeter } from './meter.ts';
import type { Options } from './options.ts';
import { requireDurable } from './rows.ts';
import { type RunningSite, startSite, untilOffered } from './running-site.ts';
import { compareCosts, sizeClasses, type Sizing } from './sizing.ts';
import { type TouredSite, tourSite } from './tours.ts';
import { buildVersions, type Version } from './versions.ts';

/** What was not measured is missing. */
export interface LoadFigures
  extends
    Pick<Options, 'learners' | 'seconds' | 'seed' | 'habits' | 'language' | 'katas' | 'machines'>,
    Partial<LessonFigures> {
  machine: string;
  /** False on a machine without Chromium, where learners fetch no files and no prefetches. */
  fetchesFiles: boolean;
  costs?: Costs;
  flushes?: Flushes;
  sizing?: Sizing[];
  against?: { commit: string; costs: Costs; flushes: Flushes; ratios: ReturnType<typeof compareCosts> };
  /** Another commit's lesson, held at the same time, so that a busy minute on the machine affects both. */
  beside?: LessonFigures & { commit: string; ratios: ReturnType<typeof compareLessons> };
}

type Log = (line: string) => void;

export async function measureLoad(options: Options, log: Log): Promise<LoadFigures> {
  const { learners, seconds, seed, habits, language, katas, machines, phases } = options;
  if (!canMeter && (options.kill || options.against !== undefined || !phases.includes('lesson')))
    throw new OperatorError('only the lesson runs on this system, without --kill or --against; the rest needs Linux.');
  const machine = describeMachine();
  const chromium = findChromium();
  const [own, other] = await buildVersions(options.against, log);
  const { costed, lessons } = await measureSites(own, other, chromium, options, log);
  const [here, there] = costed;
  const [held, beside] = lessons;
  return {
    learners,
    seconds,
    seed,
    habits,
    language,
    katas,
    machines,
    machine,
    fetchesFiles: chromium !== undefined,
    ...held,
    ...here,
    sizing: here && sizeClasses(here.costs, language),
    against: other && here && there && { commit: other.name, ...there, ratios: compareCosts(here.costs, there.costs) },
    beside: other &&
      held &&
      beside && { commit: other.name, ...beside, ratios: compareLessons(held.lesson, beside.lesson) },
  };
}

type Costed = Required<Pick<LoadFigures, 'costs' | 'flushes'>>;

async function costSites(sites: readonly TouredSite[], options: Options, log: Log): Promise<Costed[]> {
  log('Warming up, and measuring what each kind of request costs …');
  const costs = await measureCosts(sites, options);
  log('Counting disk flushes …');
  const costed: Costed[] = [];
  for (const [index, site] of sites.entries())
    costed.push({ costs: costs[index]!, flushes: await measureFlushes(site, options) });
  return costed;
}

async function holdLessons(sites: readonly TouredSite[], options: Options, log: Log): Promise<LessonFigures[]> {
  const lacking = options.habits === 'exam' && sites.find(({ examTour }) => !examTour);
  if (lacking) throw new OperatorError(`${lacking.name} has no exams; choose other --habits.`);
  log('Warming up …');
  for (const site of sites) await warmUp(site, options);
  return Promise.all(sites.map((site, index) => holdLesson(site, options, index === 0 ? log : () => {})));
}

async function measureSites(
  own: Version,
  other: Version | undefined,
  chromium: string | undefined,
  options: Options,
  log: Log,
): Promise<{ costed: Costed[]; lessons: LessonFigures[] }> {
  const running: RunningSite[] = [];
  const start = async (version: Version): Promise<TouredSite> => {
    log(`Starting ${version.name}${chromium ? ', and recording what Chromium fetches from it' : ''} …`);
    const site = await startSite(version, version === own && options.machines === 1 ? 'built-in' : 'lent', options);
    running.push(site);
    await requireDurable(site.database);
    await untilOffered(site.database, options.language);
    return tourSite(site, options, chromium);
  };
  try {
    const site = await start(own);
    const sites = other ? [site, await start(other)] : [site];
    if (!options.phases.includes('costs') || !canMeter)
      return { costed: [], lessons: await holdLessons(sites, options, log) };
    const costed = await costSites(sites, options, log);
    for (const finished of running.splice(1)) await finished.stop();
    return { costed, lessons: options.phases.includes('lesson') ? [await holdLesson(site, options, log)] : [] };
  } finally {
    await Promise.all(running.map((site) => site.stop()));
  }
}

/** Whether the database is wrong, or a killed part failed to come back. */
export const hasFailed = ({ faults, kills = [] }: LoadFigures): boolean =>
  Object.values(faults ?? {}).some((count) => count !== 0) ||
  kills.some(({ backAfterSeconds, forGood }) => backAfterSeconds === null && !forGood);

function describeMachine(): string {
  const processors = `${availableParallelism()} × ${cpus()[0]?.model.trim() ?? 'unknown processor'}`;
  const memory = `${(totalmem() / 2 ** 30).toFixed(0)} GiB`;
  return `${processors}, ${memory}, ${type()}, Node.js ${process.versions.node}, load ${loadavg()[0]!.toFixed(1)} beforehand`;
}
