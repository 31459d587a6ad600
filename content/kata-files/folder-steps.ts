/** Reads a folder's steps.md, whose comments also describe the checks. It trusts nothing in it. Pure. */
import type { Description } from '#contract/folder/description.ts';
import { allStages, goalStages } from '#contract/folder/stages.ts';
import { checkRequestsMax, type FolderCheck, roundsOf } from '#contract/folder/steps.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import { parseOurText, sourceIn } from '../kata-text/parse-text.ts';
import { type LessonStep, lessonSteps, type WrittenStep, writtenSteps } from '../kata-text/steps.ts';
import { withoutComments } from '../kata-text/tree.ts';

const stepsMax = 20;
const titleUnitsMax = 60;
const textUnitsMax = 1_000;

const checkSettings = ['nodes', 'requests', 'scene', 'rules'];
const knownSettings = ['stage', 'hint', ...checkSettings];

/** Sentences that name the file, and may quote its author. */
export function problemsOfSteps(steps: readonly WrittenStep[], description: Description, hints: number): string[] {
  if (steps.length === 0) return ['steps.md has no step. Start each one with a heading, as in "## Count on one node".'];
  if (steps.length > stepsMax) return [`steps.md has ${grouped(steps.length)} steps. Keep at most ${stepsMax}.`];
  const stages = allStages(description).map(({ id }) => id);
  const problemsBy = (find: (step: WrittenStep, index: number) => string | undefined): string[] =>
    steps.flatMap((step, index) => {
      const problem = find(step, index);
      return problem === undefined ? [] : `steps.md, step ${index + 1} (${quoted(step.title)}): ${problem}`;
    });

  const own = problemsBy((step) => problemOfWords(step) ?? problemOfSettings(step, description, stages, hints));
  if (own.length > 0) return own;
  const places = steps.map(({ settings }) => stages.indexOf(settings.get('stage')!));
  const misplaced = problemsBy((_, index) =>
    places[index]! < (places[index - 1] ?? 0) ? `its stage comes too late. The order is ${listOf(stages)}.` : undefined,
  );
  if (misplaced.length > 0) return misplaced;
  return [
    ...problemsBy((step, index) => problemOfCheck(step, steps[index + 1])),
    ...stages.flatMap((id, place) => (places.includes(place) ? [] : `steps.md: the stage ${id} has no step. Add one.`)),
  ];
}

export interface FolderSteps {
  steps: LessonStep[];
  /** Undefined without steps. It is empty if each stage has only one. */
  checks: FolderCheck[] | undefined;
}

/** The steps must have no problems. */
export function folderSteps(written: readonly WrittenStep[], description: Description): FolderSteps {
  const checks = written.flatMap((step, index): FolderCheck | [] => {
    if (!hasCheck(step)) return [];
    return { ...checkOf(step, index + 1, description), ...(endsStage(step, written[index + 1]) && { isLast: true }) };
  });
  return { steps: lessonSteps(written), checks: written.length > 0 ? checks : undefined };
}

/** Drops the settings that can go wrong when another step or a hint is commented out, and that a step can do without. */
export const withoutLooseSettings = (steps: readonly WrittenStep[], hints: number): WrittenStep[] =>
  steps.map((step, index) => {
    const isLast = endsStage(step, steps[index + 1]);
    const isLoose = (name: string, value: string): boolean =>
      name === 'hint' ? !isWithin(value, 1, hints) : isLast && checkSettings.includes(name);
    return { ...step, settings: new Map([...step.settings].filter((setting) => !isLoose(...setting))) };
  });

/** Gives each stage whose steps are all commented out one of ours, because verdicts count a step for every stage. */
export function withEveryStage(steps: readonly WrittenStep[], description: Description): WrittenStep[] {
  const stages = allStages(description);
  const place = ({ settings }: WrittenStep): number => stages.findIndex(({ id }) => id === settings.get('stage'));
  const filled = [...steps];
  for (const [index, { id, title }] of stages.entries()) {
    if (filled.some((step) => place(step) === index)) continue;
    const [standIn] = writtenSteps(parseOurText(`## Next\n<!-- stage: ${id} -->\n\nMake this stage hold too.`));
    filled.splice(filled.findLastIndex((step) => place(step) < index) + 1, 0, {
      ...standIn!,
      title: title.slice(0, titleUnitsMax),
    });
  }
  return filled;
}

const endsStage = (step: WrittenStep, next: WrittenStep | undefined): boolean =>
  step.settings.get('stage') !== next?.settings.get('stage');

const hasCheck = ({ settings }: WrittenStep): boolean => checkSettings.some((name) => settings.has(name));

function checkOf({ settings }: WrittenStep, step: number, description: Description): FolderCheck {
  const { nodes, requests, scene, rules } = Object.fromEntries(settings);
  const stage = settings.get('stage')!;
  const worstFirst = Object.keys(description.rules);
  const otherGoals = goalStages(description.rules).flatMap(({ id, rule }) => (id === stage ? [] : rule));
  return {
    step,
    stage,
    ...(scene && { scene }),
    ...(nodes && { nodes: Number(nodes) }),
    ...(requests && { requests: requests.replace(/\s/g, '') }),
    rules: rules
      ? worstFirst.filter((id) => namesIn(rules).includes(id))
      : worstFirst.filter((id) => !otherGoals.includes(id)),
  };
}

/** Hints separate their rules with spaces, so those work too. */
const namesIn = (list: string): string[] => list.split(/[\s,]+/);

const quoted = (text: string): string => JSON.stringify(text.length > 40 ? `${text.slice(0, 40)}…` : text);
const listOf = (names: readonly string[]): string => names.join(', ');

const isWithin = (text: string, least: number, most: number): boolean =>
  /^\d{1,2}$/.test(text) && Number(text) >= least && Number(text) <= most;

function problemOfWords({ title, section, hasText }: WrittenStep): string | undefined {
  const isEmpty = section.heading!.children.length === 0;
  if (isEmpty || title.length > titleUnitsMax) return `its title must have 1 to ${titleUnitsMax} characters.`;
  const text = section.nodes.map((node) => withoutComments(sourceIn(section.text.source, node)).trim()).join('');
  if (!hasText) return 'it has no text. Say what to write, and why.';
  if (text.length <= textUnitsMax) return undefined;
  return `its text has ${grouped(text.length)} characters. Keep at most ${grouped(textUnitsMax)}, or make two steps.`;
}

export function problemOfSettings(
  { settings }: Pick<WrittenStep, 'settings'>,
  description: Description,
  stages: readonly string[],
  hints: number,
): string | undefined {
  const { stage, hint, nodes, requests, scene, rules } = Object.fromEntries(settings);
  const { min, max } = description.nodes;
  const operations = requests === undefined ? [] : roundsOf(requests).flat();
  const unknown = (what: string, names: readonly string[], known: readonly string[]): string | undefined => {
    const odd = names.find((name) => !known.includes(name));
    return odd === undefined
      ? undefined
      : `there is no ${what} ${quoted(odd)}. ${known.length > 0 ? `Use one of ${listOf(known)}` : 'kata.json has none'}.`;
  };

  const setting = unknown('setting', [...settings.keys()], knownSettings);
  if (setting) return setting;
  if (stage === undefined)
    return 'it has no stage. Put a comment such as <!-- stage: calm --> right below its heading.';
  if ([...settings.values()].some((value) => value.includes(':'))) return 'put a semicolon between its settings.';
  if (hint !== undefined && !isWithin(hint, 1, hints))
    return `there is no hint ${quoted(hint)}. hints.md has ${counted(hints, 'hint')}, and the first is number 1.`;
  if (nodes !== undefined && !isWithin(nodes, min, max))
    return `nodes must be a number from ${min} to ${max}, as in kata.json.`;
  if (scene !== undefined && (nodes ?? requests) !== undefined)
    return 'a scene has its own nodes and requests. Remove those settings.';
  if (operations.length > checkRequestsMax)
    return `it has ${grouped(operations.length)} requests. Keep at most ${checkRequestsMax}.`;
  return (
    unknown('stage', [stage], stages) ??
    unknown('operation', operations, Object.keys(description.operations)) ??
    unknown('scene', scene === undefined ? [] : [scene], Object.keys(description.scenes ?? {})) ??
    unknown('rule', rules === undefined ? [] : namesIn(rules), Object.keys(description.rules))
  );
}

function problemOfCheck(step: WrittenStep, next: WrittenStep | undefined): string | undefined {
  if (!next && hasCheck(step))
    return `the last step passes with the kata, so it takes no check. Remove ${listOf(checkSettings.filter((name) => step.settings.has(name)))}.`;
  if (hasCheck(step) || endsStage(step, next)) return undefined;
  return `it needs a check, because its stage has a later step. Add one of ${listOf(checkSettings)}.`;
}
