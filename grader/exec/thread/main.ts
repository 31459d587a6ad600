/** The judge's thread. It blocks while the program works, and leaves signals, time and processes to the main thread. */
import { parentPort } from 'node:worker_threads';
import type { Transport } from '#contract/judge/program-protocol.ts';
import { driveRealm } from '#grader/sandbox/child/drive-realm.ts';
import { defaultLimits } from '#grader/sandbox/limits.ts';
import type { RealmCommand } from '#grader/sandbox/realm-protocol.ts';
import { helloOf, Troubled } from '../protocol.ts';
import { enterRealm } from '../realm.ts';
import type { Reply, Request } from '../tasks.ts';
import { findExtra, findLine, replay } from './replay.ts';
import { Transcript } from './transcript.ts';
import { createTransport } from './transport.ts';
import { Wire } from './wire.ts';

const transcript = new Transcript();
const reply = (message: Reply): void => parentPort!.postMessage(message);

async function carryOut({ name, task, kata, link }: Request): Promise<unknown> {
  const wire = new Wire(link, helloOf(kata));
  if (name === 'replay') return replay(wire, transcript, task.only);
  if (name === 'findExtra') return findExtra(wire, transcript, task.execution);
  if (name === 'findLine') return findLine(wire, transcript, task);

  const { code, suite } = task.script;
  // Only a folder kata needs isolated-vm, so the others are spared loading it.
  const isolate = suite && (await import('#grader/sandbox/child/suite-isolate.ts')).openSuiteIsolate(suite);
  const realm = enterRealm(code, isolate?.ask);
  const transport = createTransport(wire, transcript);
  const outcome = await driveRealm(
    { isDisposed: false },
    async (command: RealmCommand, submission?: Transport) => realm(command, submission),
    transport,
    { ...task, limits: defaultLimits },
    (news) => (news.kind === 'progress' || news.kind === 'settled') && reply(news),
    isolate,
  ).finally(() => isolate?.dispose());
  transport.finish();
  return outcome;
}

// Any other error is ours. It ends the thread, and the main thread reports it.
parentPort!.on('message', (request: Request) => {
  void carryOut(request).then(
    (result) => reply({ kind: 'result', result }),
    (error: unknown) => {
      if (!(error instanceof Troubled)) throw error;
      reply({ kind: 'trouble', trouble: error.trouble });
    },
  );
});
