/** Invented reports for tests. */
import { findIncident } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import type { Report } from '#contract/text/saved-report.ts';
import { readPublication } from '../reading/read-text.ts';

export const github = findIncident('github-2018-10-21')!;

/** 104 words. */
export const filler = 'The service answered slowly for a while and nobody knew why at first. '.repeat(8).trim();

export const page = (body: string, head = ''): string =>
  `<!DOCTYPE html>\n<html><head>${head}<title>Report</title></head>\n<body>${body}</body></html>`;

export const reportOf = (words: number, title: string | null = 'Report'): Report => ({
  title,
  text: 'word '.repeat(words).trim(),
  words,
  bodyWords: words,
});

/** Rejects with the message if the file is refused. */
export async function read(content: string | Uint8Array, name = 'report'): Promise<Report> {
  const reading = await readPublication({ name, bytes: typeof content === 'string' ? Buffer.from(content) : content });
  if (reading.kind === 'refused') throw new Error(reading.message);
  return reading.report;
}
