/**
 * The mail worker. If SMTP_URL is set, one starts beside each site, whose address it puts into links. It is a process
 * of its own so that the workers that run learners' code need neither the mail server's password nor a route to it.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { z } from 'zod';
import { readSmtpUrl } from '#contract/installation/mail-settings.ts';
import { createLog } from '#contract/log/log.ts';
import { minuteMs } from '#contract/time-units.ts';
import { createPrisma } from '#prisma/client.ts';
import { createQuietLog } from '../outage/quiet-log.ts';
import { deliverNext, sweepMail } from './deliver.ts';
import { lettersOf } from './letters.ts';
import { createSend } from './smtp.ts';

const lookMs = 1000;
const sweepMs = minuteMs;
/** How long a stopping worker waits for the mail in hand. If that is too short, its lease runs out. */
const graceMs = 5000;

const env = z.object({ DATABASE_URL: z.string(), PUBLIC_URL: z.string(), SMTP_URL: z.string() }).parse(process.env);
const settings = readSmtpUrl(env.SMTP_URL, env.PUBLIC_URL);
if (settings === null) throw new Error('SMTP_URL is not valid.');

const log = createLog('mail');
const warn = createQuietLog((line) => log.warn(line));
const database = createPrisma(env.DATABASE_URL, 'worker');
const delivering = { database, letters: lettersOf(env.PUBLIC_URL), send: createSend(settings), log };

const stopping = new AbortController();
for (const event of ['SIGINT', 'SIGTERM', 'disconnect'])
  process.on(event, () => {
    stopping.abort();
    setTimeout(() => process.exit(1), graceMs);
  });
// The parent may have died while the modules loaded.
if (process.connected === false) stopping.abort();

let sweptAt = -Infinity;
while (!stopping.signal.aborted) {
  try {
    if (performance.now() - sweptAt > sweepMs) {
      sweptAt = performance.now();
      await sweepMail(database);
    }
    if (await deliverNext(delivering)) continue;
  } catch (error) {
    warn(String(error));
  }
  await pause(lookMs, undefined, { signal: stopping.signal }).catch(() => {});
}
await database.$disconnect();
process.exit(0);
