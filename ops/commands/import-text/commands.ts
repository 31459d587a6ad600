/** What `npm run import-text` does. Each command returns the text to print, or throws an OperatorError. */
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { OperatorError } from '#contract/command/failure.ts';
import type { Refused } from '#contract/text/refused.ts';
import { openingOf, summaryOf } from '#contract/text/saved-report.ts';
import {
  keepText,
  nothingStored,
  removeText,
  undoText,
  type Done,
  type Doubted,
  type Import,
} from '#domain/publication/keep-text.ts';
import { selectOptionalText } from '#domain/publication/stored-text.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { Terminal } from './terminal.ts';

export async function store(database: PrismaClient, given: Omit<Import, 'by'>, terminal: Terminal): Promise<string> {
  const outcome = await keepText(database, { ...given, by: null });
  if (outcome.kind === 'doubted') {
    if (await overrules(outcome, terminal)) return store(database, { ...given, confirmed: true }, terminal);
    throw new OperatorError('nothing was changed. To store this text anyway, add --yes.');
  }
  const command = commandLine('import-text', given.incident.slug);
  return `${outcome.message} Quotations from this report will now be checked.
  It begins: ${openingOf(given.report.text)}
  To read it: ${command} --show
  To undo:    ${command} --undo`;
}

async function overrules({ doubts, offered, opening, stored }: Doubted, { warn, confirm }: Terminal): Promise<boolean> {
  for (const { message } of doubts) warn(message);
  if (confirm === null && doubts.every(({ weight }) => weight === 'slight')) return true;
  if (stored !== null) warn(`  Current:   ${stored}`);
  warn(`  This file: ${offered}\n  It begins: ${opening}`);
  return confirm !== null && confirm(stored === null ? 'Store it anyway?' : 'Replace the stored text?');
}

/** One line per incident. Scripts read these columns, so titles and word counts are left to `show`. */
export async function list(database: PrismaClient): Promise<string> {
  const stored = await database.publisherText.findMany({ select: { incident: true, importedAt: true } });
  const lines = incidents.map(({ slug, url }) => {
    const day =
      stored
        .find((row) => row.incident === slug)
        ?.importedAt.toISOString()
        .slice(0, 10) ?? '';
    return `${day.padEnd(10)}  ${slug.padEnd(30)} ${url}`;
  });
  return lines.join('\n');
}

export async function show(database: PrismaClient, incident: string): Promise<string> {
  const stored = await selectOptionalText(database, incident);
  if (stored === null) throw new OperatorError(nothingStored.message);
  return `${incident}: ${summaryOf(stored)}\n\n${stored.text}`;
}

export const undo = async (database: PrismaClient, incident: string): Promise<string> =>
  messageOf(await undoText(database, incident, null));

export const remove = async (database: PrismaClient, incident: string): Promise<string> =>
  messageOf(await removeText(database, incident, null));

function messageOf({ kind, message }: Done | Refused): string {
  if (kind === 'refused') throw new OperatorError(message);
  return message;
}
