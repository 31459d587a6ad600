/**
 * The grade worker sends scores to learning platforms. One runs beside each site, as a process of its own, so a slow
 * platform delays no verdict or page, and the workers that run learners' code need no route to it.
 */
import { z } from 'zod';
import { createLog } from '#contract/log/log.ts';
import { createPrisma } from '#prisma/client.ts';
import { createQuietLog } from '../outage/quiet-log.ts';
import { runDueRounds } from './rounds.ts';

const lookMs = 5000;

const env = z.object({ DATABASE_URL: z.string() }).parse(process.env);
const log = createLog('grades');
const warn = createQuietLog((line) => log.warn(line));
const database = createPrisma(env.DATABASE_URL, 'worker', 1);

// A score waits until its answer is stored, so stopping at any moment loses nothing.
for (const event of ['SIGINT', 'SIGTERM', 'disconnect']) process.on(event, () => process.exit(0));
if (process.connected === false) process.exit(0);

// A new version may grade the same work differently.
await database.platformCourse.updateMany({ data: { gradedFrom: null } });

/** Looks overlap, so that a slow course holds up no other. */
const look = (): void => void runDueRounds(database, warn).catch((error: unknown) => warn(String(error)));
look();
setInterval(look, lookMs);
