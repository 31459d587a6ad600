/**
 * The public facts of an incident: where to read about it, and what happened to whom and when. Pages may show these
 * before an analysis is submitted. The answers are in `keys/`, which no public module imports.
 */

/** Records what we read ourselves, so that a doubtful reader knows how well a sentence is supported. */
interface Source {
  what: string;
  url?: string;
  /** How much of it we read. `in part` means enough for the statements here, with the total not recorded. */
  read: 'whole' | 'nearly whole' | 'most' | 'in part' | 'opening' | 'excerpts';
  /**
   * `publisher`: its own page or repository. `archive`: an archived copy of that. `retelling`: someone else’s words,
   * never shown as a quotation.
   */
  copy: 'publisher' | 'archive' | 'retelling';
}

export interface Incident {
  /** The name of its file, and of its key's. */
  slug: string;
  /** The publisher’s own title. */
  title: string;
  publisher: string;
  /** Where learners read it. */
  url: string;
  /** The report's other addresses, past or present, and the publisher's other posts on this outage. */
  otherUrls?: readonly string[];
  /** In words, because some pages give only a month. */
  published: string;
  /** In words. */
  duration: string;
  /** The day it began, by the publisher's calendar. */
  began: string;
  /** Markdown, 60 to 160 words. It states facts, but none that answers one of the six questions. */
  summary: string;
  sources: readonly Source[];
  /** Informal names for the incident, each with the reason it is inaccurate. */
  labels?: readonly string[];
}
