/** Decides which saved code an attempt's end sends to the judge, for one language. Pure. */
import { isUnfinished } from '#contract/verdict/stages.ts';

/** A verdict or a run's report. */
export interface Result {
  kind: string;
  unfinished?: true | undefined;
  violations?: readonly { message: string }[];
}

/** One state of the learner's code. */
export interface Version {
  source: string;
  /** Set if the attempt has submitted this very text. `result` is null until the judge has a verdict on it. */
  submission: { id: string; atEnd: boolean; result: Result | null } | null;
}

export interface SavedCode {
  /** The timely drafts that are more than the starter, newest first. */
  versions: readonly Version[];
  lastRun: Version | null;
}

export interface CodeLeft {
  /** To submit. If its verdict says that it is broken, the worker falls back on earlier versions. */
  last?: string;
  /** To submit, without a fallback of its own. */
  lastRun?: string;
  /** The id of a submission that needs that fallback, because it holds the last version and has no verdict yet. */
  awaited?: string;
}

/**
 * Some suites report an error that escapes as a broken rule, and quote it. These are the errors of half a name or call.
 * A store's error that escapes is an ordinary failure.
 */
const slip = /\b(?:Reference|Type|Name|UnboundLocal|Attribute)Error\b/;

/** What half a line does to a program. A stage that is not started throws too, but on purpose. */
export function isBroken(result: Result): boolean {
  if (isUnfinished(result)) return false;
  const { kind, violations = [] } = result;
  return ['rejected', 'crashed', 'exhausted'].includes(kind) || violations.some(({ message }) => slip.test(message));
}

export const isKnownBroken = ({ submission }: Version): boolean =>
  submission?.result != null && isBroken(submission.result);

export function codeLeft({ versions, lastRun }: SavedCode): CodeLeft {
  const [newest] = versions;
  // An exam that was reopened, or a slow save, ends an attempt a second time.
  if (newest === undefined || newest.submission?.atEnd) return {};
  if (!isKnownBroken(newest)) return leftOf(newest);
  const left = leftOf(versions.find((version) => !isKnownBroken(version)));
  return lastRun?.submission === null && lastRun.source !== left.last ? { ...left, lastRun: lastRun.source } : left;
}

function leftOf(version: Version | undefined): CodeLeft {
  if (version === undefined) return {};
  const { source, submission } = version;
  if (submission === null) return { last: source };
  return submission.result === null && !submission.atEnd ? { awaited: submission.id } : {};
}
