/** What only a broken connection shows of the real client. ../same-answers-zookeeper.test.ts tries its calls. */
import { expect, onTestFinished, test } from 'vitest';
import { realServers } from '#ops/commands/live/testing/real-servers.ts';
import { openRelay } from '#ops/commands/live/testing/relay.ts';
import { createTurns } from './turns.ts';
import { connectZooKeeper } from './zookeeper-client.ts';

const [installed] = realServers('election-on-zookeeper');

test.runIf(installed)(
  'a session learns of missed events, or of its expiry, only when it reconnects @full',
  async () => {
    const server = await installed!.start();
    onTestFinished(server.remove);
    const relay = await openRelay(server.address);
    const turns = createTurns((error) => expect.unreachable(String(error)));
    const longWait = { timeout: 60_000 };
    async function open(address: string, timeoutMs: number) {
      const told: string[] = [];
      const session = connectZooKeeper({ address, timeoutMs }, turns, (state) => told.push(state));
      onTestFinished(() => session.close().catch(() => {}));
      expect(session.sessionId).toBeNull();
      await expect.poll(() => told, longWait).toEqual(['CONNECTED']);
      return { session, told };
    }
    const { session: other } = await open(server.address, 60_000);
    const lasting = await open(relay.address, 60_000);
    const brief = await open(relay.address, 3_000);
    await other.create('/watched', '', 'EPHEMERAL');
    await lasting.session.exists('/watched', ({ type }) => lasting.told.push(type));
    await brief.session.create('/brief', '', 'EPHEMERAL');

    relay.cut();
    await expect(lasting.session.exists('/')).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
    await other.delete('/watched');
    await expect.poll(() => other.exists('/brief'), longWait).toBeNull();
    expect(brief.told.at(-1)).toBe('DISCONNECTED');

    relay.mend();
    await expect.poll(() => lasting.told, longWait).toEqual(['CONNECTED', 'DISCONNECTED', 'CONNECTED', 'NODE_DELETED']);
    await expect.poll(() => brief.told.at(-1), longWait).toBe('EXPIRED');
    await expect(brief.session.exists('/')).rejects.toMatchObject({ code: 'SESSION_EXPIRED' });
  },
);
