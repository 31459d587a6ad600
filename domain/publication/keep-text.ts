/** Stores, removes and restores an incident's text, for the site and for the command. */
import type { Incident } from '#content/katas/outage-postmortem/incident.ts';
import { encodeText } from '#contract/text/codec.ts';
import { type Refused, refused } from '#contract/text/refused.ts';
import { openingOf, type Report, summaryOf } from '#contract/text/saved-report.ts';
import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';
import { keepChange } from '../change/keep-change.ts';
import { now } from '../clock.ts';
import { type Doubt, doubtsAbout } from './doubts.ts';
import { selectOptionalText } from './stored-text.ts';

/** How many changes per incident can be undone. */
export const undoDepth = 10;

/** The operator's account, or null for the command. */
type By = string | null;
export type Done = { kind: 'done'; message: string };
/** Nothing was stored. `offered` and `stored` summarise the new text and the one it would replace. */
export type Doubted = { kind: 'doubted'; doubts: Doubt[]; offered: string; opening: string; stored: string | null };

export interface Import {
  incident: Incident;
  report: Report;
  by: By;
  /** Stores the text despite any doubts. */
  confirmed: boolean;
}

/** Stores a text in place of the earlier one. */
export function keepText(database: PrismaClient, given: Import): Promise<Done | Doubted> {
  const { report, by, confirmed } = given;
  const incident = given.incident.slug;
  return inTurn(database, incident, async (transaction) => {
    const stored = await selectOptionalText(transaction, incident);
    const doubts = confirmed ? [] : doubtsAbout(report, given.incident, stored);
    const { title, text, words } = report;
    const offered = summaryOf(report);
    if (doubts.length > 0)
      return { kind: 'doubted', doubts, offered, opening: openingOf(text), stored: stored && summaryOf(stored) };
    await setAside(transaction, incident);
    await transaction.publisherText.create({
      data: { incident, title, words, text: encodeText(text), importedById: by, importedAt: now() },
    });
    await keepChange(transaction, { kind: 'text-imported', detail: { incident, words }, by });
    return { kind: 'done', message: `Stored ${offered}, for ${given.incident.publisher}, ${given.incident.title}.` };
  });
}

export const nothingStored = refused('No report is stored for this incident.');

/** Removes an incident's text in a way that `undoText` can reverse. */
export const removeText = (database: PrismaClient, incident: string, by: By): Promise<Done | Refused> =>
  inTurn(database, incident, async (transaction) => {
    if ((await transaction.publisherText.count({ where: { incident } })) === 0) return nothingStored;
    await setAside(transaction, incident);
    await keepChange(transaction, { kind: 'text-removed', detail: { incident }, by });
    return { kind: 'done', message: 'Removed. Quotations from this report are no longer checked.' };
  });

/**
 * Undoes the latest import or removal. A page passes the step it has `seen`, so that a stale tab cannot undo a
 * different one.
 */
export const undoText = (database: PrismaClient, incident: string, by: By, seen?: number): Promise<Done | Refused> =>
  inTurn(database, incident, async (transaction) => {
    const step = await transaction.publisherTextUndo.findFirst({ where: { incident }, orderBy: { id: 'desc' } });
    if (step === null) return refused('There is nothing to undo for this incident.');
    const { id, text, importedAt, ...rest } = step;
    if (seen !== undefined && seen !== id)
      return refused('This report has changed since the page loaded. Reload it to see what is stored now.');
    await transaction.publisherTextUndo.delete({ where: { id } });
    await transaction.publisherText.deleteMany({ where: { incident } });
    if (text !== null && importedAt !== null)
      await transaction.publisherText.create({ data: { ...rest, text, importedAt } });
    await keepChange(transaction, { kind: 'text-undone', detail: { incident }, by });
    const restored = await selectOptionalText(transaction, incident);
    return {
      kind: 'done',
      message: restored ? `Restored ${summaryOf(restored)}.` : `Import undone. ${nothingStored.message}`,
    };
  });

/** Moves the stored text, or the fact that there is none, onto the incident's undo stack. */
async function setAside(transaction: Prisma.TransactionClient, incident: string): Promise<void> {
  const { publisherText: texts, publisherTextUndo: steps } = transaction;
  const where = { incident };
  await steps.create({ data: (await texts.findUnique({ where })) ?? { incident } });
  await texts.deleteMany({ where });
  const tooOld = await steps.findFirst({ where, orderBy: { id: 'desc' }, skip: undoDepth, select: { id: true } });
  if (tooOld !== null) await steps.deleteMany({ where: { incident, id: { lte: tooOld.id } } });
}

/** Serialises the changes to one incident. The lock is advisory, because there may be no row to lock yet. */
const inTurn = <T>(
  database: PrismaClient,
  incident: string,
  work: (transaction: Prisma.TransactionClient) => Promise<T>,
): Promise<T> =>
  database.$transaction(async (transaction) => {
    await transaction.$executeRaw`select pg_advisory_xact_lock(hashtext(${`publication ${incident}`}))`;
    return work(transaction);
  });
