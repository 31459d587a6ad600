/**
 * The failing schedules that a session keeps for each broken rule. It keeps several, because the first may not shrink
 * best.
 */
import type { Finding } from '#grader/check/finding.ts';
import type { Outcome, Play } from '../scenario/scenario.ts';
import { type Pictured, pictured } from './picture.ts';

/** An execution that broke a rule. */
export interface Breach {
  play: Play;
  seed: number;
  finding: Finding;
  /** What its scenario keeps for shrinking: see `Plan.kept`. */
  observed: unknown;
  /** How many events a reader has to follow. */
  events: number;
}

export interface Broken {
  /** The index of the first stage in which the rule broke. All that is kept belongs to it. */
  stage: number;
  /** The first breach as it was found. The verdict shows it if no later execution breaks the rule again. */
  first: Pick<Breach, 'play' | 'seed' | 'observed'> & Pictured;
  /** The shortest found, shortest first. */
  shortest: Breach[];
}

/** Records another schedule that broke a rule, in no later stage. Keeps at most `keptMax` per rule, the shortest. */
export function noteBreach(
  broken: Map<string, Broken>,
  rule: string,
  { stage, ...breach }: Breach & Pick<Broken, 'stage'>,
  outcome: Extract<Outcome, { kind: 'played' }>,
  keptMax: number,
): void {
  const known = broken.get(rule);
  if (known === undefined || stage < known.stage) {
    const { play, seed, finding, observed } = breach;
    broken.set(rule, {
      stage,
      first: { play, seed, observed, ...pictured({ finding, trace: outcome.trace(), told: outcome.told(finding) }) },
      shortest: [breach],
    });
    return;
  }
  const { shortest } = known;
  const at = shortest.findIndex((other) => other.events > breach.events);
  if (at === -1) shortest.push(breach);
  else shortest.splice(at, 0, breach);
  if (shortest.length > keptMax) shortest.length = keptMax;
}
