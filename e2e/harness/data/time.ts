/** Lets time pass for an attempt without waiting, by moving its rows into the past. */
import type { Page } from '@playwright/test';
import type { PrismaClient } from '#prisma/generated/client.ts';

/** Moves everything back by this many minutes. If the deadline has then passed, a worker ends the attempt. */
export async function passMinutes(database: PrismaClient, attempt: string, minutes: number): Promise<void> {
  const by = `${minutes} minutes`;
  await database.$transaction([
    database.$executeRaw`update "Draft" set "savedAt" = "savedAt" - ${by}::interval where "attemptId" = ${attempt}::uuid`,
    database.$executeRaw`update "Submission" set "createdAt" = "createdAt" - ${by}::interval where "attemptId" = ${attempt}::uuid`,
    database.$executeRaw`update "Attempt" set "startedAt" = "startedAt" - ${by}::interval, "deadlineAt" = "deadlineAt" - ${by}::interval,
      "standardDeadlineAt" = "standardDeadlineAt" - ${by}::interval
      where id = ${attempt}::uuid`,
  ]);
}

/** Tells open pages that the attempt has changed, as the site would. */
export async function tellOf(database: PrismaClient, attempt: string): Promise<void> {
  await database.$executeRaw`select pg_notify('judging', ${JSON.stringify({ kind: 'attempt', id: attempt })})`;
}

/** A zone in which it is about noon, so that "today" keeps its meaning for the length of a test. */
export function zoneAtNoon(): string {
  const hoursBehind = new Date().getUTCHours() - 12;
  return `Etc/GMT${hoursBehind < 0 ? '' : '+'}${hoursBehind}`;
}

/** Moves a page into a time zone, and returns the way back. Playwright's own option needs a new, cold browser. */
export async function moveToZone(page: Page, timezoneId: string): Promise<() => Promise<void>> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Emulation.setTimezoneOverride', { timezoneId });
  return () => devTools.detach();
}
