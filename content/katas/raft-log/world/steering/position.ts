/** Each node's log, and the harm that has been done. */
import type { Findings } from '#content/families/cluster/world/steering/position.ts';
import type { Breach } from '#contract/game/steering.ts';
import type { LogRow } from '#contract/verdict/logs.ts';
import { Citation } from '#grader/check/finding.ts';
import { Commits, type Harm, harmHeadlines, harmTold } from '../harms.ts';
import { sharedLength } from '../logs.ts';
import { emptyDisk, type Turn } from '../turn.ts';
import type { LogCluster } from './cluster.ts';
import { statusOf } from './words.ts';

type Marked = Pick<Turn, 'id' | 'call' | 'after'> & { mark: number; move: number };

const rules: Record<Harm['kind'], string> = {
  'two-commands': 'One committed command per index',
  'lost-entry': 'A leader has every committed entry',
};

export function findingsOf(cluster: LogCluster): Findings {
  const rows = cluster.history.ids.map((_, node) => rowOf(cluster, node));
  const harms = harmsIn(cluster);
  const last = harms.at(-1);
  return {
    lanes: rows.map(({ name, status }) => ({ name, status, stroke: 'plain', facts: [] })),
    logs: { rows, ...(last && { lost: { ...last.entry, index: last.index } }) },
    breaches: harms.map(breachOf),
  };
}

function rowOf({ history, world }: LogCluster, node: number): LogRow {
  const memory = history.nodes[node];
  const { log } = world.slots[node]!.disk ?? emptyDisk;
  const name = `Node ${history.ids[node]}`;
  if (!memory) return { name, status: 'down, its disk', entries: log, commitIndex: null };
  const { state, log: entries, commitIndex } = memory;
  const saved = sharedLength(entries, log);
  return { name, status: statusOf(memory), entries, commitIndex, saved, leads: state === 'Leader' };
}

/** The first of each kind, because only its goal ends a level. */
function harmsIn({ history: { ids, happenings } }: LogCluster): Harm<Marked>[] {
  const commits = new Commits<Marked>();
  const harms: Harm<Marked>[] = [];
  for (const [mark, one] of happenings.entries()) {
    if ('message' in one || !one.after || one.cut) continue;
    const harm = commits.note({ id: ids[one.node]!, call: one.call ?? null, after: one.after, mark, move: one.move });
    if (harm && harms.every(({ kind }) => kind !== harm.kind)) harms.push(harm);
  }
  return harms;
}

function breachOf(harm: Harm<Marked>): Breach {
  const when = ({ mark, move }: Marked) => new Citation(mark, move === 0 ? 'before you began' : `at move ${move}`);
  const { message, causes } = harmTold(harm, when);
  return { check: harm.kind, rule: rules[harm.kind], harm: harmHeadlines[harm.kind], sentence: message, marks: causes };
}
