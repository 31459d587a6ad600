/** Saves what holds for a whole course: its time zone, and whether solutions need a pass. */
import { z } from 'zod';
import { placeOf } from '#contract/teaching/zones.ts';
import { timeZoneSchema } from '#domain/cohort/time-zone.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { done, editCourse, editSchema, overtaken, unchanged, type Edited } from './change-course.ts';

/** The form sends only what the instructor changed. `from` is the zone that it showed, and `to` is as it was typed. */
export const settingsSchema = editSchema.extend({
  zone: z.object({ from: z.string().max(100), to: timeZoneSchema }).optional(),
  closedUntilPass: z.boolean().optional(),
});

export function setSettings(actor: Actor, given: z.output<typeof settingsSchema>): Promise<Edited> {
  return editCourse(actor, given, async ({ transaction, cohort: id, stored, log }) => {
    const { zone, closedUntilPass = stored.closedUntilPass } = given;
    const moves = zone !== undefined && zone.to !== zone.from && zone.to !== stored.zone;
    const turns = closedUntilPass !== stored.closedUntilPass;
    if (moves && zone.from !== stored.zone) return overtaken('the time zone');
    if (!moves && !turns) return unchanged;

    await transaction.cohort.update({ where: { id }, data: { closedUntilPass, ...(moves && { timeZone: zone.to }) } });
    if (moves) await log({ kind: 'zone-set', detail: zone });
    if (turns) await log({ kind: 'solutions-set', detail: { closedUntilPass } });
    return done(moves ? `Saved. All dates keep the same day and time, now ${placeOf(zone.to)}.` : 'Saved.');
  });
}
