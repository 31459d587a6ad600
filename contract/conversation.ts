/** What the browser and the site say about conversations: comments at one place in a submission. */

/** A line of the source, from 1, or an event of one of the verdict's executions, from 0. */
export type Place = { kind: 'line'; line: number } | { kind: 'step'; execution: string; step: number };

/** The page that opens at a place, with its conversation or an empty field. `submission` is an id. */
export const placePath = (submission: string, place: Place): string =>
  place.kind === 'line'
    ? `/submissions/${submission}?line=${place.line}`
    : `/submissions/${submission}/executions/${encodeURIComponent(place.execution)}?at=${place.step}&comments`;
