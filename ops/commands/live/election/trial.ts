/** An election's live run: three nodes go through the drill. */
import type { Trial } from '../run-live.ts';
import { drill } from './drill.ts';
import { type NodeProcess, spawnNode } from './node-process.ts';
import { clockMs } from './node/turns.ts';
import { resultText } from './result-text.ts';
import { type Findings, findingsOf, type Violation } from './result.ts';

const ids = ['n1', 'n2', 'n3'];

export function electionTrial(): Trial<Findings> {
  const nodes: NodeProcess[] = [];
  const leaderless: Violation[] = [];
  return {
    exports: { Candidate: 'class' },
    processes: 'three nodes',
    async play({ server, code, positions, tell, signal }) {
      const setup = { service: server.name, address: server.address, code };
      nodes.push(...ids.map((id) => spawnNode({ id, ...setup }, positions, tell)));
      const halt = await drill({ server, nodes, tell, signal });
      if (halt?.kind !== 'leaderless') return halt;
      leaderless.push(halt.violation);
      return undefined;
    },
    findings() {
      const findings = findingsOf(nodes, clockMs());
      return { ...findings, violations: [...findings.violations, ...leaderless] };
    },
    text: resultText,
    remove: () => Promise.all(nodes.map((node) => node.remove())),
  };
}
