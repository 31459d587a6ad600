/** Compares what the site acknowledged with what the database holds, and sums up waits. */

/** Here and below, `digest` is the text's hash. */
export interface DraftEntry {
  attempt: string;
  revision: number;
  digest: string;
}

/** A submission, a run or a replay. No two of one kind have the same text. */
interface JobEntry {
  id: string;
  digest: string;
}

export interface Acknowledged {
  drafts: DraftEntry[];
  /** `mustPass`: it is one of the kata's own solutions, submitted for a verdict. */
  jobs: (JobEntry & { mustPass: boolean })[];
}

export interface Stored {
  drafts: DraftEntry[];
  /** Every draft that was ever committed, including those that a later one has replaced. */
  draftWrites: DraftEntry[];
  jobs: StoredJob[];
}

interface StoredJob extends JobEntry {
  kind: 'submission' | 'run' | 'replay';
  /** Null until it is judged. */
  outcome: string | null;
  /** How often a worker began it, and wrote a result. */
  taken: number;
  finished: number;
  /** What the worker charged its learner for it. */
  cpuMs: number;
}

/** All are 0 if the database is correct. */
export interface Faults {
  draftsLost: number;
  jobsLost: number;
  storedTwice: number;
  judgedTwice: number;
  neverJudged: number;
  internalErrors: number;
  solutionsFailed: number;
}

/** `crashes`: how often the worker or its database was killed. Each may make a worker begin a job again. */
export function findFaults(acknowledged: Acknowledged, stored: Stored, crashes = 0): Faults {
  const jobs = new Map(stored.jobs.map((job) => [job.id, job]));
  const drafts = Map.groupBy(stored.drafts, ({ attempt }) => attempt);
  const writes = Map.groupBy(stored.draftWrites, revisionOf);
  const wasWritten = (draft: DraftEntry): boolean =>
    writes.get(revisionOf(draft))?.some(({ digest }) => digest === draft.digest) ?? false;
  const isFailed = (id: string): boolean => (jobs.get(id)?.outcome ?? 'passed') !== 'passed';
  const jobsTwice = stored.jobs.length - new Set(stored.jobs.map(({ kind, digest }) => `${kind} ${digest}`)).size;
  return {
    draftsLost: count(
      acknowledged.drafts,
      (draft) => !wasWritten(draft) || !isKept(draft, drafts.get(draft.attempt) ?? []),
    ),
    jobsLost: count(acknowledged.jobs, ({ id, digest }) => jobs.get(id)?.digest !== digest),
    storedTwice: jobsTwice + stored.draftWrites.length - writes.size,
    judgedTwice: count(stored.jobs, ({ taken, finished }) => taken > 1 + crashes || finished > 1),
    neverJudged: count(stored.jobs, ({ outcome }) => outcome === null),
    internalErrors: count(stored.jobs, ({ outcome }) => outcome === 'internal-error'),
    solutionsFailed: count(acknowledged.jobs, ({ id, mustPass }) => mustPass && isFailed(id)),
  };
}

const revisionOf = ({ attempt, revision }: DraftEntry): string => `${attempt} ${revision}`;

/**
 * The site merges a revision into the next during typing, so a later one may replace it. The newest must be there
 * itself. This alone would miss a draft that a crash undid, because its learner soon saves a later one.
 */
function isKept({ revision, digest }: DraftEntry, stored: readonly DraftEntry[]): boolean {
  const same = stored.find((draft) => draft.revision === revision);
  return same ? same.digest === digest : stored.some((draft) => draft.revision > revision);
}

const count = <T>(items: readonly T[], counts: (item: T) => boolean): number => items.filter(counts).length;

export type Judging = Record<'passes' | 'failures' | 'runs' | 'replays', { count: number; cpuMs: number }>;

/** Where the judge's CPU time went. */
export function sumJudging(jobs: readonly StoredJob[]): Judging {
  const sum = (counts: (job: StoredJob) => boolean) => {
    const own = jobs.filter((job) => job.outcome !== null && counts(job));
    return { count: own.length, cpuMs: own.reduce((all, { cpuMs }) => all + cpuMs, 0) };
  };
  return {
    passes: sum(({ kind, outcome }) => kind === 'submission' && outcome === 'passed'),
    failures: sum(({ kind, outcome }) => kind === 'submission' && outcome !== 'passed'),
    runs: sum(({ kind }) => kind === 'run'),
    replays: sum(({ kind }) => kind === 'replay'),
  };
}

/** Milliseconds. */
export interface Spread {
  count: number;
  p50: number;
  p95: number;
  p99: number;
}

/** Uses nearest rank, so that each figure is a real wait. Null if there are no waits. */
export function spreadOf(waits: readonly number[]): Spread | null {
  if (waits.length === 0) return null;
  const sorted = waits.toSorted((a, b) => a - b);
  const at = (percent: number): number => Math.round(sorted[Math.ceil((sorted.length * percent) / 100) - 1]!);
  return { count: sorted.length, p50: at(50), p95: at(95), p99: at(99) };
}
