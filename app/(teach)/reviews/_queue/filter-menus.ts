/** The choices that narrow the queue, each with the number of texts that it would leave. Pure. */
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { listsSection, sectionsAmong } from '#contract/roster/sections.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import type { QueueFilter, Tally } from '#domain/work/writing/queue.ts';
import { queueAddress } from '#server/work/review/queue-filter.ts';
import { incidentName } from '#ui/prose/incident-name.ts';

export interface FilterChoice {
  name: string;
  count: number;
  href: string;
  /** It narrows the last choice before it that is not nested. */
  nested: boolean;
  chosen: boolean;
}

export interface FilterMenu {
  label: string;
  choices: FilterChoice[];
}

export interface QueueFacts {
  tallies: readonly Tally[];
  /** The open cohorts that the reviewer instructs. */
  cohorts: readonly { id: string; name: string }[];
  titles: IncidentTitles;
}

export const countOf = (tallies: readonly Tally[], { cohort, section, kind, incident, kata }: QueueFilter): number =>
  tallies
    .filter(({ cohorts, sections }) =>
      cohorts.some(
        (id, at) => (cohort ?? id) === id && (section === undefined || listsSection(sections[at]!, section)),
      ),
    )
    .filter((tally) => (kind ?? tally.kind) === tally.kind && (kata ?? tally.kata) === tally.kata)
    .filter((tally) => (incident ?? tally.incident) === tally.incident)
    .reduce((sum, { count }) => sum + count, 0);

type Option = { name: string; filter: QueueFilter; nested?: true };

const kindNames = [
  ['analysis', 'Analyses'],
  ['argument', 'Arguments'],
  ['explanation', 'Sentences'],
] as const;

/** Each menu keeps the others' choices. A choice without texts is left out, unless it is the first or the chosen one. */
export function filterMenus(facts: QueueFacts, filter: QueueFilter): FilterMenu[] {
  const choiceOf = ({ name, filter: narrowed, nested }: Option): FilterChoice => {
    const href = queueAddress(narrowed);
    const chosen = href === queueAddress(filter);
    return { name, count: countOf(facts.tallies, narrowed), href, nested: nested ?? false, chosen };
  };
  const menuOf = (label: string, options: Option[]): FilterMenu => ({
    label,
    choices: options.map(choiceOf).filter(({ count, chosen }, index) => index === 0 || count > 0 || chosen),
  });
  const cohorts = menuOf('Cohort', [
    { name: 'All cohorts', filter: { ...filter, cohort: undefined } },
    ...facts.cohorts.map(({ id, name }) => ({ name: visibleText(name), filter: { ...filter, cohort: id } })),
  ]);
  const kinds = menuOf('Kind of text', kindOptions(facts, filter));
  const sections = menuOf('Section', sectionOptions(facts, filter));
  return [...(facts.cohorts.length > 1 ? [cohorts] : []), ...(sections.choices.length > 1 ? [sections] : []), kinds];
}

function sectionOptions({ tallies }: QueueFacts, filter: QueueFilter): Option[] {
  const names = sectionsAmong(
    tallies.flatMap(({ sections }) => sections),
    [filter.section ?? ''],
  );
  return [
    { name: 'All sections', filter: { ...filter, section: undefined } },
    ...names.map((section) => ({ name: visibleText(section), filter: { ...filter, section } })),
  ];
}

function kindOptions({ tallies, titles }: QueueFacts, filter: QueueFilter): Option[] {
  const { cohort, section } = filter;
  const subjectsOf = (kind: Tally['kind']): Option[] => {
    if (kind === 'argument') return [];
    const by = kind === 'analysis' ? 'incident' : 'kata';
    const slugs = [...tallies, filter].flatMap((each) => (each.kind === kind ? (each[by] ?? []) : []));
    return [...new Set(slugs)]
      .map((slug): Option => {
        const name = by === 'incident' ? incidentName(slug, titles) : publicKatas.titleOf(slug);
        return { name, filter: { cohort, section, kind, [by]: slug }, nested: true };
      })
      .toSorted((one, other) => one.name.localeCompare(other.name, 'en'));
  };
  return [
    { name: 'All texts', filter: { cohort, section } },
    ...kindNames.flatMap(([kind, name]) => [{ name, filter: { cohort, section, kind } }, ...subjectsOf(kind)]),
  ];
}
