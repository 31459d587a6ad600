/** An own kata whose hints and steps a test chooses, and verdicts on it. */
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { failedAtStep } from '#contract/testing/verdicts.ts';
import { zebraFolder } from './own-kata.ts';

export const hint = (title: string): string => `## ${title}\n\nAbout ${title}.\n\n`;

/** A step of the first stage that has a check. */
export const step = (title: string, hashes = '##'): string =>
  `${hashes} ${title}\n<!-- stage: calm; nodes: 1 -->\n\nWrite ${title}.\n\n`;

const stages = ['calm', 'loss', 'restarts'];
const lastSteps = stages.map((stage) => `## Pass ${stage}\n<!-- stage: ${stage} -->\n\nFinish ${stage}.\n\n`).join('');

/** Each of its three stages ends with a step of its own, after the given `steps`. */
export const lessonFolder = (hints: string[], steps: string[]): FolderFiles =>
  zebraFolder({ faults: ['loss', 'restarts'] }, { 'hints.md': hints.join(''), 'steps.md': steps.join('') + lastSteps });

/** A submission that `version` judged, in which `passed` steps pass. `calmSteps` includes that stage's last. */
export function submissionAtStep(
  attempt: Record<'id' | 'accountId' | 'kata', string>,
  passed: number,
  calmSteps: number,
  version = 1,
) {
  const { id: attemptId, accountId, kata } = attempt;
  const json = JSON.stringify({ ...failedAtStep(passed, [calmSteps, 1, 1]), kata, version });
  const verdict = JSON.parse(json.replaceAll('"Calm"', '"calm"').replaceAll('"Crashes"', '"loss"')) as object;
  const source = Buffer.from(`export class Node { step = ${passed}; }`);
  return { attemptId, accountId, kata, language: 'typescript', source, state: 'done' as const, verdict };
}
