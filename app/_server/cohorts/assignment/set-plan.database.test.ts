import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { fieldsOf } from '#app/(teach)/cohorts/[id]/dates/_dates/fields.ts';
import { noExam, type KataTerms, type Plan } from '#content/course/plan.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { planFormSchema } from './plan-form.ts';
import { selectOptionalPlan } from './select-plan.ts';
import { setPlan } from './set-plan.ts';

withServerDatabase();

const friday = '2027-02-12T23:59';
const monday = '2027-02-15T23:59';

async function someCohort(): Promise<{ instructor: Actor; id: string; saved: () => Promise<Plan> }> {
  const instructor = await someActor();
  const memberships = { create: { accountId: instructor.id, role: 'instructor' as const } };
  const { id } = await database().cohort.create({ data: { name: 'Spring', joinCode: randomUUID(), memberships } });
  return { instructor, id, saved: async () => (await selectOptionalPlan(instructor, id))!.plan };
}

const withTerms = (plan: Plan, kata: string, terms: Partial<KataTerms>): Plan => ({
  ...plan,
  katas: { ...plan.katas, [kata]: { ...plan.katas[kata]!, ...terms } },
});

const changesOf = (cohortId: string) =>
  database().change.findMany({
    where: { cohortId },
    orderBy: { id: 'asc' },
    select: { kind: true, detail: true, byId: true },
  });

describe('a cohort’s dates', () => {
  it('an instructor sets and clears dates, and the log shows every change', async () => {
    const { instructor, id, saved } = await someCohort();
    const empty = await saved();
    const mine = { ...withTerms(empty, 'raft-election', { due: friday }), zone: 'America/New_York' };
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

  it('an instructor must save again to overwrite a colleague’s change', async () => {
    const { instructor, id, saved } = await someCohort();
    const seen = await saved();
    const [theirs, mine] = [friday, monday].map((due) => withTerms(seen, 'logical-clocks', { due }));
    await setPlan(instructor, { cohort: id, seen, mine: theirs! });
    expect(await setPlan(instructor, { cohort: id, seen, mine: mine! })).toMatchObject({
      kind: 'refused',
      message: expect.stringContaining('Someone else just changed when Lamport and vector clocks is due.'),
    });
    expect(await saved()).toEqual(theirs);
    await setPlan(instructor, { cohort: id, seen: theirs!, mine: mine! });
    expect(await saved()).toEqual(mine);
  });

  it('two instructors who save at once lose nothing', async () => {
    const { instructor, id, saved } = await someCohort();
    const seen = await saved();
    const katas = ['logical-clocks', 'raft-election', 'idempotent-payments'];
    const saving = katas.map((kata) =>
      setPlan(instructor, { cohort: id, seen, mine: withTerms(seen, kata, { due: friday }) }),
    );
    expect(await Promise.all(saving)).toEqual(katas.map(() => ({ kind: 'done', message: 'Saved.' })));
    expect(katas.map((kata) => [kata, friday])).toEqual(
      Object.entries((await saved()).katas).flatMap(([kata, { due }]) => (due === null ? [] : [[kata, due]])),
    );
  });
});

describe('the form', () => {
  const raft = 'raft-election';
  const etcd = 'election-on-etcd';
  const unticked = (prefix: string, ...names: string[]) =>
    Object.fromEntries(names.map((name) => [`${prefix}:${name}`, 'off']));

  async function someForm() {
    const cohort = await someCohort();
    const post = (seen: object, fields: Record<string, string>) =>
      setPlan(cohort.instructor, planFormSchema.parse({ cohort: cohort.id, seen: JSON.stringify(seen), ...fields }));
    const save = async (edits: Record<string, string>, seen?: Plan) => {
      const shown = seen ?? (await cohort.saved());
      return (await post(shown, { ...fieldsOf(shown), ...edits })).message;
    };
    const stored = () =>
      database().cohort.findUniqueOrThrow({ where: { id: cohort.id }, select: { languages: true, assignments: true } });
    return { ...cohort, post, save, stored };
  }

  it('the course form saves and logs only changed terms, and keeps an unticked kata’s', async () => {
    const { id, save, saved, stored } = await someForm();
    expect([await save({}), await stored()]).toEqual(['No changes to save.', { languages: [], assignments: [] }]);
    const terms = { [`points:${raft}`]: '25', [`opens-day:${raft}`]: '2027-02-01', [`locked:${raft}`]: 'on' };
    await save({ ...terms, ...unticked('language', 'javascript') });
    expect((await stored()).languages).toEqual(['typescript', 'python']);
    await save({ ...unticked('set', raft), 'language:javascript': 'on' });
    expect(await save({})).toBe('No changes to save.');
    const opens = '2027-02-01T09:00';
    expect((await saved()).katas[raft]).toEqual({
      ...noExam,
      isSet: false,
      points: 25,
      partial: false,
      opens,
      due: null,
      locked: true,
    });
    expect((await stored()).languages).toEqual([]);
    expect((await changesOf(id)).map(({ kind, detail }) => [kind, detail])).toEqual([
      ['languages-set', { languages: ['typescript', 'python'] }],
      ['points-set', { kata: raft, from: 1, to: 25 }],
      ['dates-set', { kata: raft, opens, due: null }],
      ['kata-locked', { kata: raft }],
      ['languages-set', { languages: [] }],
      ['kata-unset', { kata: raft }],
    ]);
  });

  it('the course form logs partial credit, and neither a colleague’s form nor an older one unticks it', async () => {
    const { id, post, save, saved } = await someForm();
    const seen = await saved();
    await save({ [`partial:${raft}`]: 'on' });
    await save({ [`points:${raft}`]: '30' }, seen);
    const older = {
      zone: 'UTC',
      katas: { [raft]: { opens: null, due: null, isSet: true, points: 30, locked: false } },
    };
    await post(older, { zone: 'UTC', [`set:${raft}`]: 'on', [`points:${raft}`]: '12' });
    expect((await saved()).katas[raft]).toMatchObject({ points: 12, partial: true });
    await save({ [`partial:${raft}`]: 'off' });
    const logged = (await changesOf(id)).filter(({ kind }) => kind === 'partial-credit-set');
    expect(logged.map(({ detail }) => detail)).toEqual([true, false].map((partial) => ({ kata: raft, partial })));
  });

  it('the course form refuses an invalid course, and saves none of it', async () => {
    const { save, stored } = await someForm();
    const refusals: [Record<string, string>, string][] = [
      [unticked('set', 'logical-clocks', raft, 'idempotent-payments', 'outage-postmortem'), 'No kata is set.'],
      [unticked('language', 'typescript', 'javascript', 'python'), 'No language earns points.'],
      [{ 'partial:outage-postmortem': 'on' }, 'Outage postmortem has no stages'],
      [{ [`locked:${raft}`]: 'on' }, 'Raft leader election is locked, but has no opening date.'],
      [{ [`opens-day:${raft}`]: '2027-02-12', [`due-day:${raft}`]: '2027-02-11' }, 'is due before it opens.'],
      ...['', '-1', '2.5', '7,5', '1001', '1e2', 'ten'].map((text): [Record<string, string>, string] => [
        { [`points:${raft}`]: text },
        'a whole number from 0 to 1,000, without decimals.',
      ]),
    ];
    for (const [edits, words] of refusals) expect(await save(edits)).toContain(words);
    expect(await stored()).toEqual({ languages: [], assignments: [] });
    expect(await save({ [`points:${raft}`]: '1,000', [`points:${etcd}`]: '0' })).toBe('Saved.');
  });

  it('the course form refuses changes that a colleague’s changes make invalid', async () => {
    const { save, saved } = await someForm();
    const seen = await saved();
    await save(unticked('language', 'python'));
    expect(await save(unticked('language', 'typescript', 'javascript'), seen)).toMatch(/^Someone else.*No language/);
  });

  it('an instructor sets Redis in a course that requires Python', async () => {
    const { save, stored } = await someForm();
    const kata = 'payments-on-redis';
    expect(await save({ [`set:${kata}`]: 'on', ...unticked('language', 'typescript', 'javascript') })).toBe('Saved.');
    expect(await stored()).toMatchObject({ languages: ['python'], assignments: [{ kata, isSet: true }] });
  });

  it('an older version’s course form sets a variant by its date, and changes nothing else', async () => {
    const { post, save, saved } = await someForm();
    await save({ [`points:${raft}`]: '25', ...unticked('set', 'logical-clocks'), ...unticked('language', 'python') });
    const before = await saved();
    await post({ zone: 'UTC', katas: {} }, { zone: 'UTC', [`due-day:${etcd}`]: '2027-02-12' });
    expect(await saved()).toEqual(withTerms(before, etcd, { isSet: true, due: friday }));
    await post({ zone: 'UTC', katas: { [etcd]: { opens: null, due: friday } } }, { zone: 'UTC' });
    expect(await saved()).toEqual(before);
  });
});

it('only an unticked box opens the solutions, never an older or stale form, and the log shows it', async () => {
  const { instructor, id, saved } = await someCohort();
  const closed = await saved();
  const opened = { ...closed, closedUntilPass: false };
  const { closedUntilPass: _tick, ...olderFields } = fieldsOf(closed);
  const { closedUntilPass: _rule, ...olderPlan } = closed;
  const isClosedAfter = async (seen: object, fields: object) => {
    const change = planFormSchema.parse({ ...fields, cohort: id, seen: JSON.stringify(seen) });
    expect(await setPlan(instructor, change)).toMatchObject({ kind: 'done' });
    return (await saved()).closedUntilPass;
  };
  expect(await isClosedAfter(olderPlan, olderFields)).toBe(true);
  expect(await isClosedAfter(closed, { ...olderFields, closedUntilPass: '' })).toBe(true);
  expect(await isClosedAfter(closed, fieldsOf(opened))).toBe(false);
  expect(await isClosedAfter(olderPlan, olderFields)).toBe(false);
  expect(await isClosedAfter(opened, fieldsOf(closed))).toBe(true);
  expect(await isClosedAfter(opened, fieldsOf(opened))).toBe(true);
  expect(await changesOf(id)).toEqual([
    { kind: 'solutions-set', detail: { closedUntilPass: false }, byId: instructor.id },
    { kind: 'solutions-set', detail: { closedUntilPass: true }, byId: instructor.id },
  ]);
});
