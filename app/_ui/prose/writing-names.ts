/** The name of each kind of writing. */
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { incidentInSentence } from './incident-name.ts';
import type { WrittenText } from './writing-text.tsx';

/** "Analysis of GitHub, 21 October 2018", "Argument, Idempotent payments", "Sentence, Raft election" */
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
  katas: { titleOf(kata: string): string },
  titles?: IncidentTitles,
): string {
  const title = katas.titleOf(kata);
  switch (kind) {
    case 'analysis':
      return `Analysis of ${incident === null ? title : incidentInSentence(incident, titles)}`;
    case 'argument':
      return `Argument, ${title}`;
    case 'explanation':
      return `Sentence, ${title}`;
  }
}
