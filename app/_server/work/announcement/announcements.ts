/** A cohort's notice and its notes on rules. Writing an empty text removes one, and an unchanged text does nothing. */
import { findRule, type RuleWords } from '#content/kata-files/material.ts';
import type { Announcement, Notice } from '#contract/teaching/announcements.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { tell } from '#domain/queue.ts';
import { currentNotice } from '#domain/work/access/own-courses.ts';
import { notesMark } from '#domain/work/summary/attempt-news.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { manage, type CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import type { ManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export async function selectOptionalNotice({ id }: ManagedCohort): Promise<Notice | null> {
  return currentNotice(
    await database().cohort.findUniqueOrThrow({ where: { id }, select: { notice: true, noticeAt: true } }),
  );
}

export const listRuleNotes = ({ id }: ManagedCohort, kata: string): Promise<{ rule: string; text: string }[]> =>
  database().ruleNote.findMany({
    where: { cohortId: id, kata },
    select: { rule: true, text: true },
    orderBy: { rule: 'asc' },
  });

/** Resolves to null if it changed nothing. */
type Write = (
  transaction: Prisma.TransactionClient,
  cohort: { notice: string | null },
) => Promise<{ change: ChangeOf; announced: Announcement } | null>;

/** The cohort's lock puts the news of two instructors in the order of their changes. */
const announce = (actor: Actor, cohortId: string, write: Write): Promise<CohortDone> =>
  manage(
    actor,
    cohortId,
    async (transaction, cohort) => {
      if (cohort.archivedAt !== null) return refused('This cohort is archived. Restore it first.');
      const written = await write(transaction, cohort);
      if (written === null) return { kind: 'done' };
      await keepChange(transaction, { ...written.change, by: actor.id, cohort: cohort.id });
      await tell(transaction, { kind: 'cohort', id: cohort.id, announced: written.announced });
      return { kind: 'done' };
    },
    'grades',
  );

export const writeNotice = (actor: Actor, { cohort, text }: { cohort: string; text: string }): Promise<CohortDone> =>
  announce(actor, cohort, async (transaction, { notice: before }) => {
    if (text === (before ?? '')) return null;
    const notice = text === '' ? null : { text, at: now().getTime() };
    const data = { notice: notice && text, noticeAt: notice && new Date(notice.at) };
    await transaction.cohort.update({ where: { id: cohort }, data });
    const change: ChangeOf = notice
      ? { kind: 'notice-posted', detail: { text } }
      : { kind: 'notice-removed', detail: {} };
    return { change, announced: { kind: 'notice', notice } };
  });

/** Undefined if there is no such rule. Only its own cohort may have notes on an own kata. */
export async function selectNotedRule(
  actor: Actor,
  { cohort, kata: slug, rule }: Record<'cohort' | 'kata' | 'rule', string>,
): Promise<RuleWords | undefined> {
  const kata = await selectKata(actor, slug);
  if (!kata || (kata.own && (kata.own.access !== 'staff' || kata.own.cohort !== cohort.toLowerCase())))
    return undefined;
  return findRule(await readMaterial(database(), kata), rule);
}

export const writeRuleNote = (
  actor: Actor,
  { cohort, kata, rule, text }: Record<'cohort' | 'kata' | 'rule' | 'text', string>,
): Promise<CohortDone> =>
  announce(actor, cohort, async (transaction) => {
    const key = { cohortId: cohort, kata, rule };
    const where = { cohortId_kata_rule: key };
    if (text === ((await transaction.ruleNote.findUnique({ where }))?.text ?? '')) return null;
    const saved = { text, savedAt: now() };
    if (text === '') await transaction.ruleNote.delete({ where });
    else await transaction.ruleNote.upsert({ where, create: { ...key, ...saved }, update: saved });
    const [row] = await transaction.$queryRaw<{ mark: string }[]>`
      select ${notesMark(Prisma.sql`${cohort}::uuid`, kata)} as mark`;
    return {
      change:
        text === ''
          ? { kind: 'rule-note-removed', detail: { kata, rule } }
          : { kind: 'rule-note-saved', detail: { kata, rule, text } },
      announced: { kind: 'notes', kata, notesMark: row!.mark },
    };
  });
