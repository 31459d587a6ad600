// @slow
/** A suite that abuses a scene, a group or a client is refused in its own isolate, with the reason. */
import { afterAll, expect, test } from 'vitest';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { judgeWith } from '#grader/sandbox/testing/shared-judge.ts';
import { described, echoing } from './suite/testing/toy.ts';

const description = described({
  faults: ['reordering', 'loss', 'pauses', 'restarts'],
  scenes: { busy: { title: 'Busy', nodes: 3, workload: true } },
});
const judge = judgeWith({ katas: [], forAuthor: true });
afterAll(() => judge.close());

async function refusal({ scene = '', client = 'yield get;' }): Promise<string | undefined> {
  const suite = `import { defineSuite } from 'quorum-dojo/kit';
    const get = { operation: 'get' };
    export default defineSuite({
      *request({ nodes }) { ${client} },
      scenes: { busy({ nodes, ask, wait, cut, slow, pause, heal, crash, restart }) { ${scene} } },
      always: { fine: () => undefined },
    });`;
  const request = { kata: 'toy', language: 'javascript', source: echoing, seed: 1, schedules: 100 } as const;
  const verdict = await judge.on(judgedFolder(description, suite)).grade(request);
  return verdict.kind === 'internal-error' ? verdict.kataError?.message : verdict.kind;
}

test.each([
  ['never returns', 'for (;;);', 'did not finish within 1 s'],
  ['waits for ever', 'for (;;) wait(1);', 'does not end within 12,000 calls'],
  ['asks for ever', 'for (;;) ask(0, get);', 'does not end within 12,000 calls'],
  ['lasts a day', 'for (let n = 0; n < 1_440; n++) wait(60_000);', 'lasts longer than 120 s'],
  ['waits without end', 'wait(Infinity);', 'with "Infinity", but that takes 0 to 120,000'],
  ['goes back in time', 'wait(-1);', 'but that takes 0 to 120,000 milliseconds'],
  ['slows a link for ever', 'slow(1e15, [0]);', 'but that takes 11 to 120,000 milliseconds'],
  ['has too many requests', 'for (let n = 0; n < 1_001; n++) ask(nodes[0], get);', 'more than 1,000 requests'],
  ['is too long a workload', 'for (let n = 0; n < 241; n++) ask(nodes[0], get);', 'more than 240 requests'],
  ['has too many faults', 'for (let n = 0; n < 201; n++) cut([0]);', 'more than 200 faults'],
  ['cuts off a million nodes', 'cut(new Array(1e6).fill(0));', 'answer is too long'],
  ['asks a node that it lacks', 'ask(1e9, get);', 'the id of one of its nodes'],
  ['sends a huge request', `ask(0, { operation: 'put', value: 'x'.repeat(1e7) });`, 'answer is too long'],
  ['has a client that never ends', 'ask(nodes[0], function* () { for (;;) yield get; });', 'not end within 20'],
])('the judge refuses a scene that %s', async (_, scene, reason) => {
  expect(await refusal({ scene })).toContain(reason);
});

test.each([
  ['never ends', 'for (;;) yield get;', 'does not end within 20 requests'],
  ['outlasts every crash', 'for (;;) try { yield get; } catch {}', 'does not end within 20 requests'],
  ['spins after a reply', 'yield get; for (;;);', 'did not finish within 1 s'],
  ['hoards after a reply', 'yield get; for (const all = []; ; ) all.push(new Array(1e6).fill(0));', 'memory'],
  ['asks nothing', '', 'must yield at least one request'],
  ['yields nonsense', 'yield get; yield 7;', 'its `operation` must be one of'],
  ['yields nothing', 'yield get; yield;', 'its `operation` must be one of'],
  ['yields a client', 'yield get; yield (function* () {})();', 'its `operation` must be one of'],
  ['moves to a node that does not exist', 'yield get; yield { ...get, node: 100 };', 'no node with that id'],
  ['throws', 'yield get; null.version;', 'version'],
])('the judge refuses a client that %s', async (_, client, reason) => {
  expect(await refusal({ client })).toContain(reason);
});
