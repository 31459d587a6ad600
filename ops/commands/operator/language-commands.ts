/** `add-language` and `remove-language`. They concern only this machine's workers, and need no database. */
import { readAddedLanguages, writeAddedLanguages, type ChoicePlace } from '#contract/command/added-languages.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { languageTraits, languages, optionalLanguages, type Language } from '#contract/language/languages.ts';
import { whyNoJudge } from '#grader/sandbox/why-no-judge.ts';
import { openDataDirectory } from '#ops/server/data-directory.ts';
import { ensureGoFor } from '#ops/server/installation/added-go.ts';
import { proveGo } from './prove-go.ts';

type Log = (line: string) => void;

/** Builds, proves, and only then records the choice. Throws an OperatorError, or an AbortError if it is stopped. */
export async function addLanguage(typed: string, place: ChoicePlace, log: Log, signal: AbortSignal): Promise<void> {
  const language = readOptional(typed);
  const { name } = languageTraits[language];
  const isChosen = readAddedLanguages(place).includes(language);
  if (!isChosen) requireSay(place);
  const noJudge = whyNoJudge();
  if (noJudge !== undefined) throw new OperatorError(noJudge);
  try {
    signal.throwIfAborted();
    await ensureGoFor(place.dataDir, log, { signal });
    await proveGo(log, signal);
  } catch (error) {
    if (signal.aborted) log(isChosen ? 'Stopped.' : `Stopped. ${name} was not added.`);
    throw error;
  }
  if (!isChosen) writeAddedLanguages(place.dataDir, [...readAddedLanguages(place), language]);
  const whose = place.addedLanguages === undefined ? `whose data directory is ${place.dataDir}` : 'on this machine';
  log(`${name} is added for the workers ${whose}. They need no restart.`);
}

/** Keeps the toolchain, which a worker may be using for a job. */
export function removeLanguage(typed: string, place: ChoicePlace, log: Log): void {
  const language = readOptional(typed);
  const { name } = languageTraits[language];
  const added = readAddedLanguages(place);
  if (!added.includes(language)) return log(`${name} is not added in ${place.dataDir}; nothing to remove.`);
  requireSay(place);
  writeAddedLanguages(
    place.dataDir,
    added.filter((one) => one !== language),
  );
  log(`This machine’s workers no longer judge ${name}. Learners keep their ${name} code and verdicts.`);
  log(`To undo this, run ${commandLine('operator', `add-language ${language}`)}`);
}

function readOptional(typed: string): Language {
  const language = languages.find((one) => one === typed.toLowerCase());
  if (language === undefined)
    throw new OperatorError(`unknown language ${typed}; you can add or remove only ${optionalLanguages.join(', ')}.`);
  if (!optionalLanguages.includes(language))
    throw new OperatorError(`${languageTraits[language].name} is built in, so every worker always has it.`);
  return language;
}

/** Throws unless the command can change the choice. */
function requireSay({ dataDir, addedLanguages }: ChoicePlace): void {
  if (addedLanguages !== undefined)
    throw new OperatorError(`ADDED_LANGUAGES=${addedLanguages} overrides this command; change or unset that variable.`);
  openDataDirectory(dataDir);
}
