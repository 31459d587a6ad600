/** `--keep`: two fresh servers answer the user's own requests in real time, and we say what each request does. */
import { shown } from '#ops/commands/grade/paint.ts';
import { untilAborted } from '#ops/server/stop-signal.ts';
import type { ProcessFailure } from '../outcome.ts';
import type { Stage } from '../run-live.ts';
import { realClock } from './clock.ts';
import { createProcessor } from './processor.ts';
import { movementText } from './result-text.ts';
import { cards, serverIds } from './script.ts';
import { type News, type ServerProcess, spawnServer, type Visit } from './server-process.ts';

const exampleBody = '{"amount":500,"currency":"eur","card_token":"tok_visa"}';

const urlOf = ({ port }: ServerProcess): string => `http://127.0.0.1:${port}/payments`;
const keyOf = ({ key }: Visit): string => (key ? `for key ${shown(key)}` : 'without a key');

const invitation = (server: ServerProcess): string => `The store is empty again. Try:
  curl -i ${urlOf(server)} -H 'Idempotency-Key: k1' -d '${exampleBody}'
Other cards: ${Object.values(cards).join(', ')}. Ctrl-C removes everything.`;

/** Resolves when the signal aborts. Rejects if a server cannot start, as when the store has gone. */
export async function keepServing(stage: Stage): Promise<void> {
  const { tell, signal } = stage;
  const fatal = Promise.withResolvers<never>();
  const surroundings = { ...stage, clock: realClock, processor: createProcessor(), onNews };
  const servers = serverIds.map((id) => spawnServer(id, surroundings));
  let starts = 0;

  function onNews(news: News, server: ServerProcess): void {
    switch (news.kind) {
      case 'ready':
        tell(`${server.id} (pid ${server.pid}) serves ${urlOf(server)}`);
        if (++starts === servers.length) tell(invitation(server));
        return;
      case 'moved':
        return tell(`${server.id} charged ${movementText(news.moved)} ${keyOf(news.visit)}`);
      case 'answered':
        return tell(`${server.id} answered ${news.visit.status} ${keyOf(news.visit)}`);
      case 'failure':
        return void recover(server, news.failure).catch(fatal.reject);
      case 'progress':
        return;
    }
  }

  async function recover(server: ServerProcess, failure: ProcessFailure): Promise<void> {
    const { id, port } = server;
    if (failure.kind === 'crashed')
      return tell(`${id} threw${failure.line ? ` at line ${failure.line}` : ''}: ${shown(failure.error)}`);
    await server.kill();
    await stage.server.answers(signal);
    if (port === undefined) throw new Error(failure.message);
    if (signal.aborted) return;
    tell(`${shown(failure.message)} Starting it again …`);
    servers[servers.indexOf(server)] = spawnServer(id, surroundings, port);
  }

  try {
    await Promise.race([untilAborted(signal), fatal.promise]);
  } finally {
    await Promise.all(servers.map((server) => server.kill()));
  }
}
