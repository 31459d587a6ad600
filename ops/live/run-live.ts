/** One live run: admit the source as the judge does, start the server and the nodes, drill them, and remove them all. */
import { admit } from '../../grader/sandbox/javascript/admit.ts';
import { createParser } from '../../grader/sandbox/javascript/parser.ts';
import { drill } from './drill.ts';
import { type NodeProcess, spawnNode } from './node-process.ts';
import { clockMs } from './node/turns.ts';
import type { LiveRequest } from './read-command.ts';
import { findingsOf, type LiveResult, type Outcome, type Violation } from './result.ts';
import { startThrowaway, type Throwaway } from './servers/throwaway.ts';

const ids = ['n1', 'n2', 'n3'];

/** Reports progress and the solution's output through `tell`. Rejects only if `signal` aborts. */
export async function runLive(
  { kata, language, source, installed }: LiveRequest,
  tell: (line: string) => void,
  signal: AbortSignal,
): Promise<LiveResult> {
  const { name } = installed;
  const parser = createParser();
  const nodes: NodeProcess[] = [];
  let server: Throwaway | undefined;

  function resultOf(outcome: Outcome, ...more: Violation[]): LiveResult {
    const findings = findingsOf(nodes, clockMs());
    const violations = [...findings.violations, ...more];
    const final = outcome.kind === 'passed' && violations.length > 0 ? ({ kind: 'failed' } as const) : outcome;
    return { ...final, kata, server: server && { name, version: server.version }, ...findings, violations };
  }

  try {
    const admission = await admit(source, language, { Candidate: 'class' }, parser).finally(() => parser.stop());
    if (admission.kind === 'rejected') return resultOf(admission);
    tell('This runs the file without a sandbox, with your own rights. Run only code that you trust.');
    tell(`Starting ${name} on 127.0.0.1, and three nodes …`);
    server = await startThrowaway(installed, signal);
    const setup = { service: name, address: server.address, code: admission.code };
    nodes.push(...ids.map((id) => spawnNode({ id, ...setup }, admission.positions, tell)));
    const halt = await drill({ server, nodes, tell, signal });
    if (halt?.kind === 'leaderless') return resultOf({ kind: 'failed' }, halt.violation);
    // A solution may well throw if its server dies, which is our failure.
    if (halt?.kind === 'crashed') await server.answers(signal);
    return resultOf(halt ?? { kind: 'passed' });
  } catch (error) {
    signal.throwIfAborted();
    return resultOf({ kind: 'internal-error', message: (error as Error).message });
  } finally {
    await Promise.all([...nodes.map((node) => node.remove()), server?.remove()]);
  }
}
