/** A worker has an optional language if the operator chose it and its toolchain is built. Both can change as it runs. */
import { commandLine } from '#contract/command/command-line.ts';
import { languageTraits, optionalLanguages, type Language } from '#contract/language/languages.ts';

export interface LanguageWatch {
  chosen(): readonly Language[];
  isBuilt(language: Language): boolean;
  tell(line: string): void;
  warn(line: string): void;
}

type State = 'not-added' | 'not-built' | 'ready';

/** Returns a function that looks afresh at each call, and logs what has changed since the last. */
export function watchLanguages({ chosen, isBuilt, tell, warn }: LanguageWatch): () => Language[] {
  const states = new Map<Language, State>();
  const report = (language: Language, state: State): void => {
    const { name } = languageTraits[language];
    const mend = commandLine('operator', `add-language ${language}`);
    if (state === 'not-built') warn(`worker: cannot judge ${name}, because its toolchain is not built; run ${mend}`);
    else tell(state === 'ready' ? `worker: judging ${name}` : `worker: no longer judging ${name}`);
  };
  return () => {
    const added = chosen();
    return optionalLanguages.filter((language) => {
      const state = !added.includes(language) ? 'not-added' : isBuilt(language) ? 'ready' : 'not-built';
      if (state !== (states.get(language) ?? 'not-added')) report(language, state);
      states.set(language, state);
      return state === 'ready';
    });
  };
}
