/** What learners have in their editors. */
import { halfBuiltOf } from '#content/testing/half-built/programs.ts';
import { mutantsOf } from '#content/testing/mutants.ts';
import { engineOf } from '#content/testing/solutions.ts';
import { findTwins } from '#content/testing/twins.ts';
import { type Language, languageOfFile, languageTraits } from '#contract/language/languages.ts';
import type { Random } from '#grader/sim/random.ts';
import { approaches } from '#ops/commands/demo/approaches.ts';
import { type Source, sourcesOf } from '#ops/commands/demo/programs.ts';
import { shareOfHalfBuilt, shareOfSolutions } from './habits.ts';

export interface Programs {
  solution: Source;
  halfBuilt: readonly Source[];
  mutants: readonly Source[];
}

export async function programsOf(kata: string, language: Language): Promise<Programs> {
  const [solution, , ...mutants] = await sourcesOf(await approachTo(kata, language));
  const halfBuilt = halfBuiltOf(kata, language).map(({ source }) => ({ kata, language, source }));
  return { solution: solution!, halfBuilt, mutants };
}

/** The demo lists JavaScript's commonest mistakes. Python and Go have few mutants, so all of those take part. */
async function approachTo(kata: string, language: Language): Promise<(typeof approaches)[number]> {
  const engine = engineOf(language);
  if (engine === 'javascript')
    return approaches.find((one) => one.kata === kata && languageOfFile(one.solution) === language)!;
  const { twin } = (await findTwins(kata, engine))!;
  return { kata, solution: twin.file, mistakes: (await mutantsOf(kata, engine)).map(({ file }) => file) };
}

export const chooseFailing = ({ halfBuilt, mutants }: Programs, random: Random): Source =>
  random.pick(random.chance(shareOfHalfBuilt) ? halfBuilt : mutants);

export const chooseProgram = (programs: Programs, random: Random): Source =>
  random.chance(shareOfSolutions) ? programs.solution : chooseFailing(programs, random);

/** Makes each of a learner's texts unique, so that it can be identified in the database. */
export function editsBy(learner: string): (program: Source) => Source {
  let edits = 0;
  return (program) => {
    const comment = languageTraits[program.language].comments.line;
    return { ...program, source: `${program.source}\n${comment} Learner ${learner}, edit ${++edits}\n` };
  };
}
