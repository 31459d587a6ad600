/** Prints as JSON what the product says about one kata. The recipe test runs this in its copy of the repository. */
import { rubricOf } from '#domain/writing/rubric-of.ts';
import { catalogue, katasDrilling, findExplanationTask } from '../catalogue.ts';
import { conceptIds } from '../concepts/concept.ts';
import { wordsOfKata } from '../find-words.ts';
import { nextBestStep } from '../standing/next-best-step.ts';
import { standingOf } from '../standing/standard.ts';
import { attempt, submission } from './work-items.ts';

const kata = process.argv[2]!;
const afterOnePass = standingOf([submission(attempt(kata, 'timed'))]);

const description = {
  explanation: findExplanationTask(kata),
  rubric: rubricOf({ kind: 'explanation', kata, incident: null }),
  laneNoun: wordsOfKata(kata).laneNoun,
  concepts: conceptIds.filter((id) => katasDrilling(id).some(({ slug }) => slug === kata)),
  requirements: afterOnePass.requirements
    .filter(({ requirement }) => requirement.katas.includes(kata))
    .map(({ requirement, state }) => ({ number: requirement.number, title: requirement.title, state })),
  nextStep: nextBestStep(afterOnePass.requirements, catalogue).href,
};
console.log(JSON.stringify(description));
