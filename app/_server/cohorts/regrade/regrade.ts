/** How an instructor regrades an assignment: they start a regrade, and later decide on its results. */
import { z } from 'zod';
import { assignmentKeySchema, type AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import { keepChanges, type NewChange } from '#domain/change/keep-change.ts';
import { queueTask } from '#domain/kata/queue-task.ts';
import { readDescription } from '#domain/kata/read-description.ts';
import type { CohortReader } from '#domain/work/access/reader.ts';
import { applyRegrade, previewRegrade, versionIn } from '#domain/work/regrade/assignment/regrades.ts';
import { countWork } from '#domain/work/regrade/assignment/work.ts';
import type { AssignmentRegrade } from '#prisma/generated/client.ts';
import { asCohort } from '#server/readers.ts';
import { refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdAssignment, type HeldAssignment } from '../assignment/hold-assignment.ts';
import { refusalToLead } from '../cohort/managed.ts';
import type { Managed } from '../kata/manage.ts';

/** A regrade judges each submission once, one at a time, so this bounds its work. */
const submissionsMax = 30_000;

const noSuchRule = 'The kata’s newest version has no such rule. Reload the page.';
const isGone = 'This regrade has been applied or replaced. Reload the page.';

export const startSchema = assignmentKeySchema.extend({
  excluded: z.array(z.string(noSuchRule).max(40, noSuchRule)).max(20, noSuchRule),
});

export const decisionSchema = assignmentKeySchema.extend({
  regrade: z.uuid(isGone),
  apply: z.enum(['gains', 'both', 'nothing']),
});

/** Runs `change` if the actor leads the assignment's open cohort. Its course stays as it is meanwhile. */
const asLeader = async (
  actor: Actor,
  key: AssignmentKey,
  change: (held: HeldAssignment) => Promise<Managed>,
): Promise<Managed> => (await refusalToLead(actor, key.cohort)) ?? holdAssignment(key, change);

/** It replaces a regrade that waits for a decision, and changes no points. */
export const startRegrade = (actor: Actor, { excluded: asked, ...key }: z.output<typeof startSchema>) =>
  asLeader(actor, key, async (held) => {
    const { transaction, assignment } = held;
    const excluded = [...new Set(asked)];
    const refusal = await refusalToExclude(held, excluded);
    if (refusal) return refusal;
    const work = await countWork(asCohort(key.cohort, transaction), assignment);
    const count = work.values().reduce((sum, one) => sum + one, 0);
    if (count > submissionsMax)
      return refused(
        `This assignment has ${grouped(count)} submissions, and a regrade judges at most ${grouped(submissionsMax)}. Adjust the points instead.`,
      );

    const own = await transaction.ownKata.findMany({
      where: { slug: { in: [assignment.kata, ...work.keys()] } },
      select: { slug: true, version: true },
    });
    const versions = Object.fromEntries(own.map(({ slug, version }) => [slug, version]));
    const where = { cohortId: key.cohort, assignment: assignment.id, state: 'proposed' } as const;
    await transaction.assignmentRegrade.deleteMany({ where });
    const data = { ...where, kata: assignment.kata, versions, excluded };
    const { id } = await transaction.assignmentRegrade.create({ data });
    await queueTask(transaction, { kind: 'regrade', regradeId: id });
    return { kind: 'done', message: 'The regrade has begun.' };
  });

async function refusalToExclude(
  { transaction, assignment }: HeldAssignment,
  excluded: string[],
): Promise<Refused | null> {
  if (excluded.length === 0) return null;
  const { own } = assignment.definition;
  if (!own) return refused('You can leave out only the rules of your own katas.');
  const { rules = {} } = (await readDescription(transaction, assignment.kata, own.version)) ?? {};
  if (!excluded.every((id) => Object.hasOwn(rules, id))) return refused(noSuchRule);
  const keepsOne = Object.entries(rules).some(([id, { goal }]) => goal === undefined && !excluded.includes(id));
  return keepsOne ? null : refused('Keep a rule that is no goal, or a program that does nothing would earn points.');
}

/** Whether a kata has a newer version than the one that the regrade judges by. */
export async function isOutdated({ database }: CohortReader, regrade: AssignmentRegrade): Promise<boolean> {
  const where = { slug: { in: Object.keys(regrade.versions as object) } };
  const katas = await database.ownKata.findMany({ where, select: { slug: true, version: true } });
  return katas.some(({ slug, version }) => version !== versionIn(regrade, slug));
}

export const decideRegrade = (actor: Actor, { regrade: id, apply, ...key }: z.output<typeof decisionSchema>) =>
  asLeader(actor, key, async ({ transaction, course, assignment }) => {
    const reader = asCohort(key.cohort, transaction);
    const [regrade] = await transaction.$queryRaw<AssignmentRegrade[]>`
      select * from "AssignmentRegrade" where id = ${id}::uuid and "cohortId" = ${key.cohort}::uuid
        and assignment = ${assignment.id} and state = 'proposed' for update`;
    if (regrade === undefined) return refused(isGone);
    if (apply === 'nothing') {
      await transaction.assignmentRegrade.delete({ where: { id } });
      return { kind: 'done', message: 'Discarded the regrade. No points have changed.' };
    }
    if (!(await transaction.kataTask.count({ where: { regradeId: id, outcome: 'judged' } })))
      return refused('The regrade has not finished. Wait for its results.');
    if (await isOutdated(reader, regrade)) return refused('The kata has a newer version. Regrade again.');

    const preview = await previewRegrade(reader, course, regrade);
    const withLosses = apply === 'both';
    await applyRegrade(transaction, regrade, preview.counted[apply], withLosses);
    // Some submissions may have arrived since it finished.
    await queueTask(transaction, { kind: 'regrade', regradeId: id });

    const { kata, title } = assignment;
    const logged = { by: actor.id, cohort: key.cohort };
    const detail = { kata, title, version: versionIn(regrade, kata), excluded: regrade.excluded, withLosses };
    const moved = preview.outlooks.filter((one) => one[apply].earned !== one.present.earned);
    await keepChanges(transaction, [
      { kind: 'assignment-regraded', detail, ...logged },
      ...moved.map(({ accountId, present, [apply]: next }): NewChange => {
        const adjusted = next.adjusted === 'no' ? null : next.points;
        const points = { kata, title, from: present.earned, to: next.earned, adjusted };
        return { kind: 'points-regraded', detail: points, about: accountId, ...logged };
      }),
    ]);
    const { length } = moved.filter((one) => one[apply].points !== one.present.points);
    const whose =
      length === 0 ? 'No points have changed' : `${counted(length, 'learner has', 'learners have')} new points`;
    return { kind: 'done', message: `Applied the regrade. ${whose}.` };
  });
