/** Follows each node's own fields through a trace. A restart begins afresh. */
import { wordsOf } from '#content/find-words.ts';
import { spelt } from '#content/words/spelling.ts';
import { bringsBack, takesDown } from '#contract/verdict/faults.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';
import { differ, entryAt, type Path } from './values.ts';

/** In the program's order. */
export type Fields = ReadonlyMap<string, OwnValue>;

/** What is known of the acting node's fields after an event. */
type Reading =
  /** `before` is absent at a node's first reading. Unless `isExact`, an unseen event may have made the changes. */
  | { kind: 'read'; fields: Fields; before?: Fields; isExact: boolean }
  | { kind: 'down' }
  | { kind: 'unread' }
  /** The lane has no fields, or the verdict is an older one. */
  | { kind: 'none' };

export interface FieldHistory {
  at(event: number): Reading;
  /** The fields that this very event changed, including the contract's. */
  changedBy(event: number): string[];
  /** Whether the kata's own tables show this field. */
  isTabled(field: string): boolean;
  /**
   * The latest event before this one that changed or first held a value. Null if there is none since the node started.
   * For another node's value, `latest` is that node's latest event.
   */
  changeBefore(event: number, path: Path, latest?: number): number | null;
}

/** An event with variables, and its node's one before. */
interface Link {
  event: number;
  earlier: Link | undefined;
  isExact: boolean;
}

/** The kinds of event in which a node's code runs. */
const acting: ReadonlySet<TraceEvent['kind']> = new Set([
  'start',
  'restart',
  'local',
  'send',
  'receive',
  'timer',
  'resume',
]);

export function historyOf(trace: Trace): FieldHistory {
  const { events, values = [] } = trace;
  const links = linksOf(trace);
  const lanes = new Set(events.flatMap(({ node, variables }) => (variables?.length ? [node] : [])));
  const tabled = new Set(wordsOf(trace).tabledFields.flatMap((name) => [name, spelt(trace, name)].map(bare)));
  const fieldsOf = ({ event }: Link): Fields =>
    new Map(events[event]!.variables!.map(([name, index]) => [name, values[index] ?? { unreadable: 'large' }]));

  function at(event: number): Reading {
    const { node, kind } = events[event]!;
    const link = links[event];
    if (!lanes.has(node)) return { kind: 'none' };
    if (!link) return { kind: takesDown(kind) ? 'down' : 'unread' };
    const fields = fieldsOf(link);
    if (link.event !== event) return { kind: 'read', fields, isExact: true };
    return { kind: 'read', fields, before: link.earlier && fieldsOf(link.earlier), isExact: link.isExact };
  }

  function changedBy(event: number): string[] {
    const reading = at(event);
    if (reading.kind !== 'read' || !reading.before || !reading.isExact) return [];
    const { fields, before } = reading;
    return [...new Set([...fields.keys(), ...before.keys()])].filter((name) =>
      differ(fields.get(name), before.get(name)),
    );
  }

  function changeBefore(event: number, [field, ...ids]: Path, latest = event): number | null {
    const valueAt = (link: Link | undefined) => link && entryAt(fieldsOf(link).get(field), ids);
    for (let link = links[latest]; link; link = link.earlier)
      if (link.event < event && differ(valueAt(link), valueAt(link.earlier))) return link.event;
    return null;
  }

  return { at, changedBy, changeBefore, isTabled: (field) => tabled.has(bare(field)) };
}

/** `currentTerm`, `current_term`, `CurrentTerm` and `#currentTerm` are one name. */
const bare = (name: string): string => name.replace(/[#_]/g, '').toLowerCase();

/** For each event, the reading that holds after it. An event that runs no code, such as a pause, keeps the last one. */
function linksOf({ events, omitted }: Trace): (Link | undefined)[] {
  const gaps = new Set(omitted?.map(({ before }) => before));
  const latest = new Map<number, Link>();
  /** The lanes whose code may have run since their latest reading. */
  const stale = new Set<number>();
  return events.map(({ node, kind, variables, ledger }, event) => {
    if (gaps.has(event)) for (const lane of latest.keys()) stale.add(lane);
    if (kind === 'start' || takesDown(kind) || bringsBack(kind)) {
      latest.delete(node);
      stale.delete(node);
    }
    if (variables && !takesDown(kind))
      latest.set(node, { event, earlier: latest.get(node), isExact: !stale.delete(node) });
    // A deadline is the judge's own event, and runs no code.
    else if (acting.has(kind) && ledger?.deadline !== true) stale.add(node);
    return stale.has(node) ? undefined : latest.get(node);
  });
}
