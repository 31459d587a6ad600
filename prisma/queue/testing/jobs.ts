/** Looks at the queue, and tampers with it, for tests that need more than pg-boss's API. */
import type { PrismaClient } from '#prisma/generated/client.ts';

/** Moves a job's last heartbeat a minute into the past, and makes pg-boss's next look at the heartbeats due. */
export async function lapseHeartbeat(database: PrismaClient, id: string): Promise<void> {
  await database.$executeRaw`update pgboss.job set heartbeat_on = heartbeat_on - interval '1 minute' where id = ${id}::uuid`;
  await database.$executeRaw`update pgboss.queue set monitor_on = null, monitor_claim_on = null`;
}
