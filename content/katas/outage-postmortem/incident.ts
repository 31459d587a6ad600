/**
 * The public facts of an incident: where to read about it, and what happened to whom and when. Pages may show these
 * before an analysis is submitted. The answers are in `keys/`, which no public module imports.
 */
import { z } from 'zod';

/** Records what we read ourselves, so that a doubtful reader knows how well a sentence is supported. */
const sourceSchema = z.strictObject({
  what: z.string().min(1),
  url: z.url({ protocol: /^https$/ }).optional(),
  /** How much of it we read. `in part` means enough for the statements here, with the total not recorded. */
  read: z.enum(['whole', 'nearly whole', 'most', 'in part', 'opening', 'excerpts']),
  /**
   * `publisher`: its own page or repository. `archive`: an archived copy of that. `retelling`: someone else’s words,
   * never shown as a quotation.
   */
  copy: z.enum(['publisher', 'archive', 'retelling']),
});

export const incidentSchema = z.strictObject({
  /** Also names its file and its key's file. */
  slug: z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/),
  /** The publisher’s own title. */
  title: z.string().min(1),
  publisher: z.string().min(1),
  /** Where learners read it. */
  url: z.url({ protocol: /^https$/ }),
  /** The report's other addresses, past or present, and the publisher's other posts on this outage. */
  otherUrls: z.array(z.url()).optional(),
  /** In words, because some pages give only a month. */
  published: z.string().min(1),
  /** In words. */
  duration: z.string().min(1),
  /** The day it began, by the publisher's calendar. */
  began: z.iso.date(),
  /** Markdown, 60 to 160 words. It states facts, but none that answers one of the six questions. */
  summary: z.string().min(1),
  sources: z.array(sourceSchema).min(1),
  /** Informal names for the incident, each with the reason it is inaccurate. */
  labels: z.array(z.string().min(1)).optional(),
});
export type Incident = z.infer<typeof incidentSchema>;
