/** The name of each kind of writing. */
import { findKata } from '#content/catalogue.ts';
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { incidentInSentence } from './incident-name.ts';
import type { WrittenText } from './writing-text.tsx';

/** "Analysis of GitHub, 21 October 2018", "Argument, Idempotent payments", "Explanation, Raft election" */
export function writingName(
  {
    kind,
    kata,
    incident,
  }: {
    kind: WrittenText['kind'];
    kata: string;
    incident: string | null;
  },
  titles?: IncidentTitles,
): string {
  const title = findKata(kata)?.title ?? kata;
  switch (kind) {
    case 'analysis':
      return `Analysis of ${incident === null ? title : incidentInSentence(incident, titles)}`;
    case 'argument':
      return `Argument, ${title}`;
    case 'explanation':
      return `Explanation, ${title}`;
  }
}

/** The same for its writer, who knows an explanation as a sentence. */
export const ownWritingName: typeof writingName = (writing, titles) =>
  writing.kind === 'explanation'
    ? `Sentence, ${findKata(writing.kata)?.title ?? writing.kata}`
    : writingName(writing, titles);
