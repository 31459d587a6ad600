/** The real driver and instances, with a cluster that is larger than any kata's. */
import { expect, test } from 'vitest';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { createGoEngine } from '#grader/sandbox/go/engine.ts';
import type { Instance } from '#grader/sandbox/go/transport/instance.ts';
import { startInstances } from '#grader/sandbox/go/transport/instances.ts';
import { Reader, Writer } from '#grader/sandbox/go/transport/slots.ts';
import { defaultLimits } from '#grader/sandbox/limits.ts';

/** It keeps as much as a saved state may hold, and leaves 12 MiB of garbage. */
const source = `package solution
import "dojo/causalbroadcast"
type Node struct{ kept, latest []byte }
func NewNode(causalbroadcast.Env) causalbroadcast.Node {
	n := &Node{kept: make([]byte, 256<<10)}
	for range 12 << 10 { n.latest = make([]byte, 1<<10) }
	return n
}
func (n *Node) Broadcast(value string) {}
func (n *Node) Receive(from int, message any) {}`;

/** The judge, and V8's tables for 32 instances, take about this much of a job's memory. */
const judgeMib = 80;

test('32 nodes that restart and make garbage fit into a job’s memory @go', async () => {
  const kata = suiteFiles().find(({ slug }) => slug === 'causal-broadcast')!;
  const engine = createGoEngine(defaultLimits, 1);
  const admission = await engine.admit({ kata, language: 'go', source, exports: { Node: 'class' } });
  if (admission.kind !== 'admitted' || admission.program.kind !== 'compiled') throw new Error('It does not build');
  const module = new WebAssembly.Module(Buffer.from(admission.program.module, 'base64'));
  const writer = new Writer();
  const outOfMemory = (): never => expect.unreachable('A life ran out of memory');
  const instances = startInstances({ module, reader: new Reader(), writer, outOfMemory, timed: () => undefined });

  const ids = Array.from({ length: 32 }, (_, id) => id);
  function startNode(id: number): Instance {
    const instance = instances.take();
    const environment = { id, peers: ids.filter((other) => other !== id) };
    instance.exports.turn(writer.hold(['start', 0, id, 0, false]));
    instance.exports.turn(writer.hold(['invoke', 0, 1, 'Node', JSON.stringify([environment])]));
    return instance;
  }
  const first = ids.map(startNode);
  const restarted = first.map((instance, id) => {
    instances.giveBack(instance);
    return startNode(id);
  });

  const used = [...new Set([...first, ...restarted])];
  const mib = used.reduce((sum, { exports }) => sum + exports.memory.buffer.byteLength, 0) / 2 ** 20;
  expect(used).toHaveLength(32);
  expect(mib).toBeLessThan(defaultLimits.memoryMib - judgeMib);
  expect(instances.areTainted()).toBe(false);
});
