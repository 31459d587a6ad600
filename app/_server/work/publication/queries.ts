/** Queries about publishers' texts. Only operators may read the texts themselves. */
import { compareQuotation, type Verbatim } from '#content/katas/outage-postmortem/findings.ts';
import { findIncident, incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { isOwnIncident, isPersonalIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { decodeText } from '#contract/text/codec.ts';
import { selectOptionalText, type StoredText } from '#domain/publication/stored-text.ts';
import { selectOptionalOwnReport } from '#server/cohorts/incident/own.ts';
import { selectOptionalPersonalLink } from '#server/cohorts/incident/personal.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { WritingDetail } from '../writing/queries.ts';
import { mayManagePublications } from './policy.ts';

export type PublicationRow = {
  incident: string;
  /** Null if the incident has no stored text. */
  stored: {
    at: Date;
    /** Null if the terminal command imported it. */ by: string | null;
    title: string | null;
    words: number | null;
  } | null;
  /** Identifies the import or removal that can be undone next. */
  undoStep: number | null;
};

/** Pages call these queries only for operators, so a refusal is a bug. */
function assertOperator(actor: Actor): void {
  const decision = mayManagePublications(actor);
  if (decision.kind === 'denied') throw new Error(decision.message);
}

/** Every incident, in the catalogue's order. Throws unless the actor is an operator. */
export async function listPublications(actor: Actor): Promise<PublicationRow[]> {
  assertOperator(actor);
  // Steps first: if an import lands between the queries, the page's undo is stale and gets refused.
  const steps = await database().publisherTextUndo.groupBy({ by: ['incident'], _max: { id: true } });
  const rows = await database().publisherText.findMany({
    omit: { text: true },
    include: { importedBy: { select: { name: true } } },
  });
  const imports = await database().change.findMany({
    where: { kind: 'text-imported', byId: null },
    orderBy: { at: 'asc' },
  });
  // Only the log tells an erased account from the command line. Its entry follows the import at once.
  const importer = ({ importedBy, importedAt }: (typeof rows)[number]): string | null =>
    importedBy?.name ?? imports.find(({ at }) => at >= importedAt && +at - +importedAt < 5000)?.byName ?? null;
  return incidents.map(({ slug }) => {
    const row = rows.find(({ incident }) => incident === slug);
    return {
      incident: slug,
      stored: row ? { at: row.importedAt, by: importer(row), title: row.title, words: row.words } : null,
      undoStep: steps.find(({ incident }) => incident === slug)?._max.id ?? null,
    };
  });
}

/** An incident's stored text. Throws unless the actor is an operator. */
export async function selectOptionalPublication(actor: Actor, incident: string): Promise<StoredText | null> {
  assertOperator(actor);
  return selectOptionalText(database(), incident);
}

/** Whether quotations of this incident's report can be checked. */
export const isStored = async (actor: Actor, incident: string): Promise<boolean> =>
  isOwnIncident(incident)
    ? Boolean((await selectOptionalOwnReport(actor, incident))?.text)
    : (await database().publisherText.count({ where: { incident } })) > 0;

/** Words in each stored report, by incident; null if an earlier version stored it. */
export async function selectReportLengths(): Promise<Map<string, number | null>> {
  const rows = await database().publisherText.findMany({ select: { incident: true, words: true } });
  return new Map(rows.map(({ incident, words }) => [incident, words]));
}

/** Whether a quotation appears in the report as currently stored. */
export const verbatimOf = async (actor: Actor, incident: string, quotation: string): Promise<Verbatim> =>
  compareQuotation(quotation, (await selectReport(actor, incident)).text);

/**
 * Compares the quotation in a submitted text with the report as currently stored. Returns undefined if the text quotes
 * nothing. `report` says where to read it, and is null if the incident has left the catalogue or is hidden from the
 * actor.
 */
export async function quotedIn(
  actor: Actor,
  { text, incident }: Pick<WritingDetail, 'text' | 'incident'>,
): Promise<{ state: Verbatim; report: string | null } | undefined> {
  if (text.kind !== 'analysis' || incident === null) return undefined;
  // This is a reviewer's only way to the report of a personal incident.
  if (text.analysis.quotation.trim() === '' && !isPersonalIncident(incident)) return undefined;
  const report = await selectReport(actor, incident);
  return { state: compareQuotation(text.analysis.quotation, report.text), report: report.address };
}

/** Outsiders get no text of an own incident to compare with, because each answer would confirm a guess. */
async function selectReport(actor: Actor, incident: string): Promise<{ text?: string; address: string | null }> {
  if (isPersonalIncident(incident)) return { address: await selectOptionalPersonalLink(actor, incident) };
  if (!isOwnIncident(incident)) {
    const row = await database().publisherText.findUnique({ where: { incident }, select: { text: true } });
    return { text: row === null ? undefined : decodeText(row.text), address: findIncident(incident)?.url ?? null };
  }
  const own = await selectOptionalOwnReport(actor, incident);
  if (!own?.text) return { address: own?.url ?? null };
  // A learner may copy from the original, or from our page, which spells out invisible characters.
  const text = [...new Set([own.text, visibleText(own.text)])].join('\n');
  return { text, address: `/katas/outage-postmortem/${incident}` };
}
