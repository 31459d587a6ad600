// @slow
/** The real facade, transport and interpreter, with a cluster that is larger than any kata's. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { remoteFacade } from '#grader/facade/remote/remote-facade.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { defaultLimits } from '../../limits.ts';
import { ensureImages, imageFilesOf } from '../image/images.ts';
import openTransport from './index.ts';

const kata = suiteFiles().find(({ slug }) => slug === 'causal-broadcast')!.python!;
await ensureImages([kata]);
const module = new WebAssembly.Module(readFileSync(imageFilesOf(kata).module));
const imageBytes = readFileSync(imageFilesOf(kata).image);
const image = new SharedArrayBuffer(imageBytes.length);
new Uint8Array(image).set(imageBytes);

/** It uses a known gap in the guard: a module that is lent again keeps the registry of its abstract class. */
const sharingIf = (condition: string) => `from abc import ABC

class Seen(ABC): pass

class Node:
    def __init__(self, env): self.env = env
    def broadcast(self, value): pass
    def receive(self, sender, turn):
        if turn == 100 and len(self.env.peers) == 31 and ${condition}:
            self.env.send(sender, issubclass(int, Seen))
            Seen.register(int)
`;

type NodeClass = new (environment: object) => { receive(sender: number, turn: number): void };

/** One of 500 executions has 32 nodes, each of which restarts once. */
function judged(source: string) {
  const own = [kata.own!.module, kata.own!.binding];
  const transport = openTransport({ module, image, source, own, limits: defaultLimits });
  expect(transport.load({ Node: 'class' })).toBeUndefined();
  const facade = remoteFacade({ Node: { methods: { receive: 'synchronous' } } });
  const program = facade.programOf(transport, inProcessProgram(''), false);
  const Node = program.instantiate()['Node'] as NodeClass;

  function live(id: number, ids: readonly number[], turns: number): void {
    const environment = { id, peers: ids.filter((other) => other !== id), send: () => undefined };
    const node = new Node(environment);
    for (let turn = 1; turn <= turns; turn++) node.receive(0, turn);
    program.release!(environment);
  }

  for (let execution = 0; execution < 500; execution++) {
    program.reseed(execution * 7_919);
    const isLarge = execution === 123;
    const ids = Array.from({ length: isLarge ? 32 : 3 }, (_, id) => id);
    for (const id of isLarge ? [...ids, ...ids] : ids) live(id, ids, isLarge ? 100 : 2);
  }
  let replayedLives = 0;
  const sharing = transport.findSharing(() => void replayedLives++);
  return { sharing, replayedLives };
}

test.each(['self.env.id >= 30', 'self.env.id == 0'])('replays find the nodes that share state if %s', (condition) => {
  expect(judged(sharingIf(condition)).sharing).toContain('run alone, a node answered the same events differently');
});

test('replays pass nodes that share nothing, and report their progress after each life', () => {
  expect(judged(sharingIf('False'))).toEqual({ sharing: undefined, replayedLives: 20 * 3 + 2 * 32 });
});
