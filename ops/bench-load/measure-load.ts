/** Holds one lesson in an installation of its own. */
import { setMaxListeners } from 'node:events';
import { availableParallelism, cpus, loadavg, totalmem, type } from 'node:os';
import { randomOf } from '../../grader/sim/random.ts';
import { approaches } from '../demo/approaches.ts';
import { sourcesOf } from '../demo/programs.ts';
import { type MeasuredSite, sessionCookie, withMeasuredSite } from '../measured-site.ts';
import { readActionIds } from './actions.ts';
import { openBrowser } from './browser.ts';
import { type Learner, otherPages, work } from './learner.ts';
import { createLedger, type Ledger, type WaitKind, waitKinds } from './ledger.ts';
import type { Options } from './options.ts';
import { countJudgings, enrol, readStored } from './records.ts';
import { type Faults, findFaults, type Spread, spreadOf } from './tally.ts';

export interface LoadFigures extends Omit<Options, 'json'> {
  machine: string;
  waits: Record<WaitKind, Spread | null>;
  acknowledged: { drafts: number; jobs: number };
  faults: Faults;
  errors: Record<string, number>;
}

/** How long learners wait for their last results once the lesson is over. */
const patienceSeconds = 300;

export async function measureLoad(options: Options, log: (line: string) => void): Promise<LoadFigures> {
  const { learners, seconds, seed } = options;
  const machine = describeMachine();
  const measure = async (site: MeasuredSite): Promise<LoadFigures> => {
    await countJudgings(site.database);
    const everybody = await gather(site, options);
    // A site that has run for a while has loaded its pages' code.
    const { browser, solution } = everybody[0]!;
    for (const path of [`/katas/${solution.kata}`, ...otherPages]) await browser.load(path);
    log(`Working for ${seconds} s, then waiting up to ${patienceSeconds} s for the last results …`);
    const ledger = await holdLesson(everybody, seconds);
    return {
      ...{ learners, seconds, seed, machine },
      waits: Object.fromEntries(waitKinds.map((kind) => [kind, spreadOf(ledger.waits[kind])])) as LoadFigures['waits'],
      acknowledged: { drafts: ledger.drafts.length, jobs: ledger.jobs.length },
      faults: findFaults(ledger, await readStored(site.database)),
      errors: ledger.errors,
    };
  };
  return withMeasuredSite(log, measure, ['web', 'worker']);
}

/** Signs learners in, and gives each a solution and its mutants. The katas alternate. */
async function gather({ url, database, sessionOf }: MeasuredSite, { learners, seed }: Options): Promise<Learner[]> {
  const actionIds = readActionIds();
  const katas = [...Map.groupBy(await Promise.all(approaches.map(sourcesOf)), ([first]) => first!.kata).values()];
  const ids = await enrol(database, learners);
  return Promise.all(
    ids.map(async (id, index) => {
      const random = randomOf(seed).split(index);
      const [solution, , ...mistakes] = random.pick(katas[index % katas.length]!);
      const browser = openBrowser(url, `${sessionCookie}=${await sessionOf(id)}`, actionIds);
      return { name: `Learner ${index}`, browser, random, solution: solution!, mistakes };
    }),
  );
}

async function holdLesson(everybody: readonly Learner[], seconds: number): Promise<Ledger> {
  const ledger = createLedger();
  const lesson = { ledger, arrivalMs: Math.min(30_000, seconds * 500), over: AbortSignal.timeout(seconds * 1000) };
  setMaxListeners(0, lesson.over);
  const leave = (): void => everybody.forEach(({ browser }) => browser.close());
  const giveUp = setTimeout(leave, (seconds + patienceSeconds) * 1000);
  await Promise.all(everybody.map((learner) => work(learner, lesson)));
  clearTimeout(giveUp);
  leave();
  return ledger;
}

function describeMachine(): string {
  const processors = `${availableParallelism()} × ${cpus()[0]?.model.trim() ?? 'unknown processor'}`;
  const memory = `${(totalmem() / 2 ** 30).toFixed(0)} GiB`;
  return `${processors}, ${memory}, ${type()}, Node.js ${process.versions.node}, load ${loadavg()[0]!.toFixed(1)} beforehand`;
}
