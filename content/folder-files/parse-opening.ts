/** Reads what an opening.md says about the execution beside its text. It trusts nothing in it. Pure. */
import type { ListItem, PhrasingContent } from 'mdast';
import type { Description } from '#contract/folder/description.ts';
import { nodesMax } from '#contract/folder/limits.ts';
import { captionsMax, type OpeningPick } from '#contract/folder/opening.ts';
import { allStages } from '#contract/folder/stages.ts';
import { problemOfSettings } from '../kata-files/folder-steps.ts';
import { openingParts } from '../kata-text/opening-parts.ts';
import type { KataText } from '../kata-text/parse-text.ts';
import { titleText } from '../kata-text/sections.ts';
import { settingsIn } from '../kata-text/steps.ts';
import { excerpt, firstLine, isComment } from '../kata-text/tree.ts';
import type { OpeningExample } from '../opening/opening.ts';
import { FolderError } from './layout.ts';
import type { Program } from './parse-mutants.ts';

export interface WrittenExecution {
  /** A file in `solutions`. Default: the first in the first of our languages. */
  solution?: string | undefined;
  pick: OpeningPick;
  title?: string | undefined;
  /** They replace all the kit's steps. */
  steps?: OpeningExample['steps'] | undefined;
}

const knownSettings = ['solution', 'nodes', 'requests', 'scene', 'stage'];
const unitsMax = { title: 60, caption: 160 };

/** Leaves everything to the kit. */
export const unpickedExecution = (description: Description): WrittenExecution => ({
  pick: { stage: allStages(description).at(-1)!.id },
});

/** Undefined unless the author asks for an execution. Throws a `FolderError`. */
export function parseExecution(
  opening: KataText,
  description: Description,
  solutions: readonly Program[],
): WrittenExecution | undefined {
  const [marker, ...rest] = openingParts(opening).execution;
  if (marker?.type !== 'html') return undefined;
  const settings = settingsIn(marker.value.replace('execution', ''));
  if (!settings.has('stage')) settings.set('stage', unpickedExecution(description).pick.stage);
  const problem = problemWithPick(settings, description, solutions);
  if (problem) refuse(marker, problem);

  const nodes = rest.filter((node) => !isComment(node));
  const heading = nodes[0]?.type === 'heading' ? nodes[0] : undefined;
  const [list, surplus] = nodes.slice(heading ? 1 : 0);
  const misplaced = list?.type === 'list' ? surplus : list;
  if (misplaced)
    refuse(misplaced, 'only a heading and a list of captions may follow <!-- execution -->. Move this above it.');
  const title = heading && plainLine(heading.children);
  if (heading && (!title || title.length > unitsMax.title))
    refuse(heading, `the execution’s title must have 1 to ${unitsMax.title} characters.`);

  const { solution, stage, nodes: size, requests, scene } = Object.fromEntries(settings);
  const pick = { stage: stage!, nodes: Number(size) || undefined, requests: requests?.replace(/\s/g, ''), scene };
  return { solution, pick, title, steps: list?.type === 'list' ? captionsIn(list.children) : undefined };
}

function problemWithPick(
  settings: ReadonlyMap<string, string>,
  description: Description,
  solutions: readonly Program[],
): string | undefined {
  const odd = [...settings.keys()].find((name) => !knownSettings.includes(name));
  if (odd !== undefined) return `there is no setting “${excerpt(odd)}”. Use one of ${knownSettings.join(', ')}.`;
  const { solution, ...ofCheck } = Object.fromEntries(settings);
  const files = solutions.map(({ file }) => file);
  if (solution !== undefined && !files.includes(solution))
    return `there is no solution “${excerpt(solution)}”. Use one of ${files.join(', ')}.`;
  const size = ofCheck.scene && description.scenes?.[ofCheck.scene]?.nodes;
  if (size && size > nodesMax.drawn) return `this scene has ${size} nodes. Pick one with at most ${nodesMax.drawn}.`;
  const stages = allStages(description).map(({ id }) => id);
  return problemOfSettings({ settings: new Map(Object.entries(ofCheck)) }, description, stages, 0);
}

/** Each names its event, because a formatter would renumber a numbered list. */
function captionsIn(items: readonly ListItem[]): OpeningExample['steps'] {
  if (items.length > captionsMax) refuse(items[captionsMax]!, `keep at most ${captionsMax} captions.`);
  let previous = 0;
  return items.map((item) => {
    const [only, ...more] = item.children;
    const line = only?.type === 'paragraph' && more.length === 0 ? plainLine(only.children) : '';
    const [, number, sentence = ''] = /^Event (\d{1,3}): (.+)/s.exec(line) ?? [];
    if (!number) refuse(item, 'write a caption as one paragraph, such as “- Event 3: Node 1 saves the value.”');
    if (Number(number) <= previous) refuse(item, 'list the captions in the order of their events, from 1.');
    if (sentence.length > unitsMax.caption) refuse(item, `keep a caption to ${unitsMax.caption} characters.`);
    previous = Number(number);
    return { event: previous - 1, sentence };
  });
}

const plainLine = (children: PhrasingContent[]): string =>
  titleText({ heading: { type: 'heading', depth: 2, children } });

function refuse(node: Parameters<typeof firstLine>[0], problem: string): never {
  throw new FolderError(`opening.md, line ${firstLine(node)}: ${problem}`);
}
