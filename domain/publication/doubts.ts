/** Reasons to ask the operator before a text is stored. Pure. */
import type { Incident } from '#content/katas/outage-postmortem/incident.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import {
  inWords,
  leastWords,
  openingOf,
  type Report,
  saveAsPage,
  saveWhenLoaded,
} from '#contract/text/saved-report.ts';

export interface Doubt {
  kind: 'frame-only' | 'short' | 'much-shorter' | 'other-incident' | 'title-lost' | 'garbled';
  /** A serious doubt stops a script, which cannot be asked. A slight one only warns it. */
  weight: 'serious' | 'slight';
  message: string;
}

type Text = Pick<Report, 'title' | 'text' | 'words'>;

/** A report usually has over a thousand. */
const fewWords = 300;

/** `stored` is the text that `report` would replace. */
export function doubtsAbout(report: Report, incident: Incident, stored: Text | null): Doubt[] {
  const doubts: Doubt[] = [];
  const doubt = (kind: Doubt['kind'], weight: Doubt['weight'], message: string) =>
    doubts.push({ kind, weight, message });

  if (report.bodyWords < leastWords && report.bodyWords < report.words / 2)
    doubt(
      'frame-only',
      'serious',
      `The file seems to hold only menus or a cookie banner, and no report. ${saveWhenLoaded}`,
    );
  else if (report.words < fewWords)
    doubt(
      'short',
      'slight',
      `The text has only ${inWords(report.words)}, which is short for a report. Check that it is complete.`,
    );

  if (stored !== null && report.words <= stored.words / 2)
    doubt(
      'much-shorter',
      'serious',
      `The text is much shorter than the stored one, which has ${inWords(stored.words)}.`,
    );

  const other = incidents.find((one) => names(report.title, one));
  const hasTitle = ({ title, text }: Text): boolean => names(title, incident) || names(text, incident);
  if (other !== undefined && !names(report.title, incident))
    doubt(
      'other-incident',
      'serious',
      `The title belongs to another incident’s report, ${other.slug}. Check that you chose the right file.`,
    );
  else if (stored !== null && hasTitle(stored) && !hasTitle(report))
    doubt('title-lost', 'slight', `The stored text has the report’s title, “${incident.title}”, but this one doesn’t.`);

  const [sample, another] = garbledIn(report.text);
  if (sample !== undefined)
    doubt(
      'garbled',
      // One character alone does little harm.
      another !== undefined && stored !== null && garbledIn(stored.text).length === 0 ? 'serious' : 'slight',
      `Some characters look garbled by a wrong encoding, as in “${sample}”. ${saveAsPage}`,
    );
  return doubts;
}

const lettersOf = (text: string): string => text.toLowerCase().replaceAll(/[^a-z\d]+/g, '');
const names = (text: string | null, { title }: Incident): boolean => lettersOf(text ?? '').includes(lettersOf(title));

/** A lost character, UTF-8 that was once read as windows-1252, or a Mac or DOS code page that was read as it. */
const garbled = /\uFFFD|â€|[ÃÂ][\u00A1-\u00BF]|[A-Za-z][ÕŸŽ‚„†‡ˆ‰‹¡][a-z]/g;

/** The words around the first two garbled characters. */
function garbledIn(text: string): string[] {
  const [first, second] = text.matchAll(garbled);
  return [first, second].flatMap((match) =>
    match ? openingOf(text.slice(Math.max(0, match.index - 12), match.index + 12).toWellFormed()) : [],
  );
}
