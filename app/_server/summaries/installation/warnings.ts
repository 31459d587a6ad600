/** Derives the operator's warnings from the figures. Pure. The page supplies the wording. */
import type { Language } from '#contract/language/languages.ts';
import { hourSeconds } from '#contract/time-units.ts';
import type { KataWork } from '#domain/work/queue/figures.ts';
import type { ListedPlatform } from '#server/people/platform/platforms.ts';
import type { SignOnStatus } from '#server/people/sign-on/status.ts';
import type { Disk } from './disk.ts';
import type { Figures } from './figures.ts';
import type { Wall } from './queries.ts';

export type Warning =
  | { kind: 'cannot-write' }
  | { kind: 'disk-full'; disk: Disk }
  | { kind: 'migrations-missing'; count: number }
  | { kind: 'sign-on-fails'; detail: string }
  | { kind: 'no-worker'; starting: boolean; waiting: number }
  | { kind: 'queue-stuck'; seconds: number; cause: SlowCause }
  | { kind: 'no-worker-for'; language: Language; jobs: number }
  | { kind: 'backup-failed'; message: string; ageSeconds: number | null }
  | { kind: 'backup-unreadable' }
  | { kind: 'backup-old'; ageSeconds: number | null }
  /** `workers` holds their positions in the figures, from 1. */
  | { kind: 'walls-missing'; walls: Wall[]; workers: number[] }
  | { kind: 'internal-errors'; count: number }
  /** `worker` is the position of the worst off in the figures, from 1. */
  | { kind: 'judge-starved'; worker: number; cpuShare: number }
  | { kind: 'queue-slow'; seconds: number; cause: SlowCause }
  | { kind: 'mail-stuck'; count: number; problem: string | null }
  | { kind: 'mail-fails'; count: number }
  | { kind: 'platform-fails'; platform: ListedPlatform }
  | { kind: 'locked-out'; count: number }
  | { kind: 'erasure-requested'; count: number; days: number }
  | { kind: 'site-outdated' }
  | { kind: 'disk-filling'; disk: Disk };

/**
 * Ordered by what is at stake: nobody can work, work could be lost, a sandbox wall is down, someone is held up,
 * something is running out.
 */
export const worstFirst = [
  'cannot-write',
  'disk-full',
  'migrations-missing',
  'sign-on-fails',
  'no-worker',
  'judge-starved',
  'queue-stuck',
  'no-worker-for',
  'backup-failed',
  'backup-unreadable',
  'backup-old',
  'walls-missing',
  'internal-errors',
  'queue-slow',
  'mail-stuck',
  'mail-fails',
  'platform-fails',
  'locked-out',
  'erasure-requested',
  'site-outdated',
  'disk-filling',
] as const satisfies readonly Warning['kind'][];

/** A relay that trusts nobody refuses each address as if it were mistyped. */
const mistypedMax = 2;
/** Per core that the judge could have used. One busy neighbour per core leaves less, even to sixteen jobs on two cores. */
const starvedShare = 0.25;
const slowSeconds = 15;
const stuckSeconds = 120;
/** PostgreSQL's log grows by 16 MB at a time, and it stops when it cannot. */
const fullBytes = 100e6;
/** A day, and half a day for a backup that is late. */
const backupOldSeconds = 36 * hourSeconds;

/** Returns the worst warning first, and an empty list if all is well. */
export function installationWarnings(
  figures: Figures,
  signOn?: SignOnStatus,
  platforms: ListedPlatform[] = [],
): Warning[] {
  const { database, migrations, disk, verdicts, accounts, mail } = figures;
  const found: (Warning | false | null)[] = [
    !database.writable && { kind: 'cannot-write' },
    disk && (disk.freeBytes < fullBytes ? { kind: 'disk-full', disk } : disk.filling && { kind: 'disk-filling', disk }),
    migrations.missing > 0 && { kind: 'migrations-missing', count: migrations.missing },
    migrations.unknown > 0 && { kind: 'site-outdated' },
    verdicts.internalErrors > 0 && { kind: 'internal-errors', count: verdicts.internalErrors },
    accounts.lockedOut > 0 && { kind: 'locked-out', count: accounts.lockedOut },
    signOn?.kind === 'fails' && { kind: 'sign-on-fails', detail: signOn.detail },
    mail && mail.stuck && { kind: 'mail-stuck', count: mail.waiting, problem: mail.problem },
    mail && mail.failedInARow > mistypedMax && { kind: 'mail-fails', count: mail.failedInARow },
    figures.erasures.count > 0 && { kind: 'erasure-requested', ...figures.erasures },
    ...platforms.map((platform) => platform.state === 'failing' && ({ kind: 'platform-fails', platform } as const)),
    ofJudging(figures),
    starvation(figures),
    ofLanguages(figures),
    ofBackup(figures),
    ofWalls(figures),
  ];
  return found
    .flatMap((warning) => warning || [])
    .sort((one, other) => worstFirst.indexOf(one.kind) - worstFirst.indexOf(other.kind));
}

function ofJudging(figures: Figures): Warning | null {
  const { workers, queue } = figures;
  const waiting = queue.waiting.submissions + queue.waiting.runs;
  if (!workers.some(({ warm }) => warm)) return { kind: 'no-worker', starting: workers.length > 0, waiting };
  // A user who floods the queue waits long by design, and must not be able to raise an alarm.
  const seconds = queue.oldestTurnSeconds;
  if (seconds < slowSeconds) return null;
  return { kind: seconds < stuckSeconds ? 'queue-slow' : 'queue-stuck', seconds, cause: whySlow(figures) };
}

/** It needs no queue, because one starved verdict or check may take minutes. */
function starvation({ workers }: Figures): Warning | null {
  const got = workers.map(({ cpuShare }) => cpuShare ?? Infinity);
  const cpuShare = Math.min(...got);
  return cpuShare < starvedShare ? { kind: 'judge-starved', worker: got.indexOf(cpuShare) + 1, cpuShare } : null;
}

/**
 * A language whose toolchain is damaged is withdrawn, so no job need be waiting. Without workers, `no-worker` says
 * enough.
 */
function ofLanguages({ workers, chosenLanguages, queue }: Figures): Warning | null {
  const lost = chosenLanguages.find((language) => !workers.some(({ languages }) => languages.includes(language)));
  const lacking = queue.lacking[0] ?? (lost && { language: lost, jobs: 0 });
  return lacking && workers.length > 0 ? { kind: 'no-worker-for', ...lacking } : null;
}

/** The last backup's age, or null if there is no backup. */
export const backupAgeSeconds = ({ backup, atMs }: Figures): number | null =>
  backup.last && Math.max(0, (atMs - Date.parse(backup.last.at)) / 1000);

function ofBackup(figures: Figures): Warning | null {
  const { backup, accounts, atMs } = figures;
  // An operator who turns daily backups off makes them some other way.
  if (!backup.daily) return null;
  if (backup.unreadable) return { kind: 'backup-unreadable' };
  const ageSeconds = backupAgeSeconds(figures);
  if (backup.failure) return { kind: 'backup-failed', message: backup.failure.message, ageSeconds };
  const unsavedSeconds = ageSeconds ?? (atMs - (accounts.firstAtMs ?? atMs)) / 1000;
  return unsavedSeconds > backupOldSeconds ? { kind: 'backup-old', ageSeconds } : null;
}

function ofWalls({ workers }: Figures): Warning | null {
  const missing = workers.map(({ walls }) => walls.filter(({ holds }) => !holds));
  const walls = [...new Map(missing.flat().map((wall) => [wall.name, wall])).values()];
  if (walls.length === 0) return null;
  return { kind: 'walls-missing', walls, workers: missing.flatMap((own, index) => (own.length > 0 ? index + 1 : [])) };
}

/** The likeliest reason why people wait for the judge. */
export type SlowCause =
  /** Workers are alive but judging nothing. */
  | { kind: 'idle' }
  | { kind: 'retries'; retried: number; jobs: number }
  | { kind: 'worker-lost'; lost: number }
  /** `share` is the fraction of the judge's time, from 0 to 1. `kata` accounts for most of it. */
  | { kind: 'over-limit'; share: number; kata: string }
  | { kind: 'machine-busy'; load: number; cores: number }
  | { kind: 'too-few-slots'; people: number; inHand: number };

/** Reports faults before a lack of capacity, because more slots would not cure them. */
export function whySlow({ queue, workers, lostWorkers, recent, site }: Figures): SlowCause {
  const sum = (of: Exclude<keyof KataWork, 'kata'>): number =>
    recent.katas.reduce((total, kata) => total + kata[of], 0);
  const inHand = workers.reduce((total, { id }) => total + (queue.inHand[id] ?? 0), 0);
  // A busy worker is idle for an instant between two jobs.
  if (inHand === 0 && (recent.lastDoneSeconds ?? Infinity) > 5) return { kind: 'idle' };
  if (sum('retried') > sum('jobs') / 5) return { kind: 'retries', retried: sum('retried'), jobs: sum('jobs') };
  if (sum('overLimitSeconds') > sum('seconds') / 2) {
    const { kata } = recent.katas.toSorted((one, other) => other.overLimitSeconds - one.overLimitSeconds)[0]!;
    return { kind: 'over-limit', share: sum('overLimitSeconds') / sum('seconds'), kata };
  }
  if (lostWorkers > 0) return { kind: 'worker-lost', lost: lostWorkers };
  // Each running job adds one to the load.
  if (site.load > site.cores + inHand) return { kind: 'machine-busy', load: site.load, cores: site.cores };
  return { kind: 'too-few-slots', people: queue.people, inHand: Math.max(inHand, 1) };
}
