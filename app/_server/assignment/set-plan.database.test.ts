import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { Actor } from '../account/actor.ts';
import { database } from '../database.ts';
import { someActor, withServerDatabase } from '../testing/database.ts';
import type { KataDates, Plan } from './plan.ts';
import { selectOptionalPlan } from './select-plan.ts';
import { setPlan } from './set-plan.ts';

withServerDatabase();

const [friday, monday] = ['2027-02-12T23:59', '2027-02-15T23:59'];

async function someCohort(): Promise<{ instructor: Actor; id: string; saved: () => Promise<Plan> }> {
  const instructor = await someActor();
  const memberships = { create: { accountId: instructor.id, role: 'instructor' as const } };
  const { id } = await database().cohort.create({ data: { name: 'Spring', joinCode: randomUUID(), memberships } });
  return { instructor, id, saved: async () => (await selectOptionalPlan(instructor, id))!.plan };
}

const withDates = (plan: Plan, kata: string, dates: Partial<KataDates>): Plan => ({
  ...plan,
  katas: { ...plan.katas, [kata]: { ...plan.katas[kata]!, ...dates } },
});

const changesOf = (cohortId: string) =>
  database().change.findMany({
    where: { cohortId },
    orderBy: { id: 'asc' },
    select: { kind: true, detail: true, byId: true },
  });

describe('an instructor who plans a cohort’s work', () => {
  it('finds the dates as they set them, clears them again, and every change is in the log', async () => {
    const { instructor, id, saved } = await someCohort();
    const empty = await saved();
    const mine = { ...withDates(empty, 'raft-election', { due: friday }), zone: 'America/New_York' };
    expect(await setPlan(instructor, { cohort: id, seen: empty, mine })).toEqual({
      kind: 'done',
      message: 'Saved. All dates keep the same day and time, now in New York.',
    });
    expect(await saved()).toEqual(mine);
    const cleared = { ...empty, zone: mine.zone };
    expect(await setPlan(instructor, { cohort: id, seen: mine, mine: cleared })).toMatchObject({ kind: 'done' });
    expect(await saved()).toEqual(cleared);
    const by = { byId: instructor.id };
    expect(await changesOf(id)).toEqual([
      { kind: 'zone-set', detail: { from: 'UTC', to: 'America/New_York' }, ...by },
      { kind: 'dates-set', detail: { kata: 'raft-election', opens: null, due: friday }, ...by },
      { kind: 'dates-removed', detail: { kata: 'raft-election' }, ...by },
    ]);
  });

  it('replaces what somebody else has just saved only when they save again', async () => {
    const { instructor, id, saved } = await someCohort();
    const seen = await saved();
    const [theirs, mine] = [friday, monday].map((due) => withDates(seen, 'logical-clocks', { due }));
    await setPlan(instructor, { cohort: id, seen, mine: theirs! });
    expect(await setPlan(instructor, { cohort: id, seen, mine: mine! })).toMatchObject({
      kind: 'refused',
      message: expect.stringContaining('Someone else just changed when Lamport and vector clocks is due.'),
    });
    expect(await saved()).toEqual(theirs);
    await setPlan(instructor, { cohort: id, seen: theirs!, mine: mine! });
    expect(await saved()).toEqual(mine);
  });

  it('loses nothing when two save at once', async () => {
    const { instructor, id, saved } = await someCohort();
    const seen = await saved();
    const katas = ['logical-clocks', 'raft-election', 'idempotent-payments'];
    const saving = katas.map((kata) =>
      setPlan(instructor, { cohort: id, seen, mine: withDates(seen, kata, { due: friday }) }),
    );
    expect(await Promise.all(saving)).toEqual(katas.map(() => ({ kind: 'done', message: 'Saved.' })));
    expect(katas.map((kata) => [kata, friday])).toEqual(
      Object.entries((await saved()).katas).flatMap(([kata, { due }]) => (due === null ? [] : [[kata, due]])),
    );
  });
});
