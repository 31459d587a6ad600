/** Holds one lesson, and checks the database afterwards. */
import { meterPhases, meterUntil, type Phases, type Span, spreadsOf, type Waits } from './phases.ts';
import { setTimeout as sleep } from 'node:timers/promises';
import { randomOf } from '#grader/sim/random.ts';
import type { CpuTime } from './cpu-time.ts';
import { setExam } from './exam.ts';
import { type Class, gather, signIn } from './gather.ts';
import { type Kill, killInTurn, killSecond } from './kills.ts';
import type { Options } from './options.ts';
import { habitsByName } from './people/habits.ts';
import { watchCohort } from './people/instructor.ts';
import { lastSaveMs, sitDown, work } from './people/learner.ts';
import { createLedger, type Ledger } from './people/ledger.ts';
import { type Faults, findFaults, type Judging, type Spread, spreadOf, sumJudging } from './people/tally.ts';
import { pause } from './people/visit.ts';
import { countUnsubmitted, readExam, readStored, recordWrites, type ExamFigures } from './rows.ts';
import type { TouredSite } from './tours.ts';

export interface LessonFigures extends Phases {
  /** Of both phases. */
  waits: Waits;
  acknowledged: { drafts: number; jobs: number };
  /** The pauses that the site asked for after a save, without the saves after which it asked for none. */
  pace: Spread | null;
  /** Within the lesson's `seconds`. Null on systems other than Linux. */
  cpuMs: CpuTime | null;
  /** From the lesson's end until everybody had their results. */
  afterwards: Span;
  /** All jobs, including those before and after the lesson's `seconds`. */
  judging: Judging;
  checksPostponed: number;
  exam?: ExamFigures;
  receivedBytes: number;
  kills: Kill[];
  /** Jobs that a worker began more than once. */
  begunAgain: number;
  faults: Faults & { lastDraftsUnsubmitted?: number };
  errors: Record<string, number>;
}

/** How long learners wait for their last results. A deadline submits a whole hall's work at once. */
const timeoutSeconds = { lesson: 300, exam: 900 };

type Log = (line: string) => void;

export async function holdLesson(site: TouredSite, options: Options, log: Log): Promise<LessonFigures> {
  const { database } = site;
  const ledger = createLedger();
  const cohort = await gather(site, options.learners, options.habits === 'exam' ? 'exam' : 'lesson', options, ledger);
  await recordWrites(database);
  const deadlineMs = options.habits === 'exam' ? await openExam(site, cohort, options, log) : undefined;
  await database.$disconnect();
  const { outOfTime, ...watched } = await letWork({ site, cohort, ledger, deadlineMs }, options, log);

  // Nobody follows a job whose acceptance was lost on the way, but it needs a result all the same.
  let stored = await readStored(database, cohort.learners);
  while (stored.jobs.some(({ outcome }) => outcome === null) && (await pause(1000, outOfTime)))
    stored = await readStored(database, cohort.learners);
  const faults = findFaults(ledger, stored, watched.kills.filter(({ victim }) => victim !== 'site').length);
  const exam = deadlineMs === undefined ? undefined : await readExam(database, cohort, deadlineMs);
  return {
    waits: spreadsOf((kind) => ledger.waits[kind]),
    acknowledged: { drafts: ledger.drafts.length, jobs: ledger.jobs.length },
    pace: spreadOf(ledger.paces.filter((ms) => ms > 0)),
    ...watched,
    judging: sumJudging(stored.jobs),
    checksPostponed: ledger.checksPostponed,
    exam,
    receivedBytes: cohort.everybody.reduce((sum, { browser }) => sum + browser.receivedBytes(), 0),
    begunAgain: stored.jobs.filter(({ taken }) => taken > 1).length,
    faults: exam ? { ...faults, lastDraftsUnsubmitted: await countUnsubmitted(database, cohort) } : faults,
    errors: ledger.errors,
  };
}

/** Resolves to the deadline, once that is `seconds` away. */
async function openExam({ database }: TouredSite, cohort: Class, options: Options, log: Log): Promise<number> {
  const deadlineMs = await setExam(database, cohort, { ...options, kata: options.examKata });
  const waitMs = Math.max(0, deadlineMs - options.seconds * 1000 - Date.now());
  log(`Waiting ${Math.round(waitMs / 1000)} s, because an exam closes on the minute …`);
  return sleep(waitMs, deadlineMs);
}

interface Room {
  site: TouredSite;
  cohort: Class;
  ledger: Ledger;
  deadlineMs: number | undefined;
}

async function letWork({ site, cohort, ledger, deadlineMs }: Room, options: Options, log: Log) {
  const { seconds, katas } = options;
  const habits = habitsByName[options.habits];
  const [first, last] = habits.arrival(seconds);
  const isExam = deadlineMs !== undefined;
  const patience = timeoutSeconds[isExam ? 'exam' : 'lesson'];
  const instructor = { browser: await signIn(site, cohort.instructor), ledger };

  log(`Working for ${seconds - first} s, then waiting up to ${patience} s for the last results …`);
  const workMs = isExam ? Math.max(0, deadlineMs - lastSaveMs - Date.now()) : (seconds - first) * 1000;
  const over = AbortSignal.timeout(workMs);
  const outOfTime = AbortSignal.timeout(workMs + patience * 1000);
  const leave = (): void => [instructor, ...cohort.everybody].forEach(({ browser }) => browser.close());
  outOfTime.addEventListener('abort', leave);
  const finished = new AbortController();
  // Every pause listens for the end, and a signal searches all its listeners each time.
  const overs = cohort.everybody.map(() => AbortSignal.any([over]));
  const arrivals = cohort.everybody.map((learner, index) => sitDown(learner, (last - first) * 1000, overs[index]!));
  const working = cohort.everybody.map(async (learner, index) => {
    const workbench = await arrivals[index];
    if (workbench) await work(learner, workbench, { habits, deadlineMs, over: overs[index]! });
  });
  const done = Promise.all(working).finally(() => finished.abort());
  const watching = isExam
    ? watchCohort(instructor, cohort.id, `/cohorts/${cohort.id}/exams/${katas[0]}`, finished.signal)
    : watchCohort(instructor, cohort.id, `/cohorts/${cohort.id}`, over);

  const timeUp = sleep((seconds - first) * 1000);
  const phases = meterPhases(site.meter, ledger, { arrived: Promise.all(arrivals), timeUp, answered: done });
  await sleep(-first * 1000);
  const [{ cpuMs }, afterwards, kills] = await Promise.all([
    meterUntil(site.meter, timeUp),
    timeUp.then(() => meterUntil(site.meter, done)),
    killDuring(site, last, options),
    watching,
  ]);
  leave();
  return { ...(await phases), cpuMs, afterwards, kills, outOfTime };
}

async function killDuring(site: TouredSite, from: number, { kill, seconds, seed, habits }: Options): Promise<Kill[]> {
  if (!kill) return [];
  const span = { from, to: seconds };
  return site.second
    ? killSecond(site, span, habits === 'exam', randomOf(seed))
    : killInTurn(site, span, randomOf(seed));
}
