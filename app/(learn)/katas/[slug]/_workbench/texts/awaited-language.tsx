import { languageTraits, type Language } from '#contract/language/languages.ts';

/** Stands in for the editor or the contract until a language's texts and script arrive. */
export function AwaitedLanguage({ language, failed }: { language: Language; failed: boolean }) {
  const { name } = languageTraits[language];
  return (
    <p className={failed ? 'note note-ochre' : 'text-ink-2'} role="status">
      {failed ? (
        <span>
          <b>Couldn’t load {name}.</b> Your work is safe. Wait for your connection to return, or choose another
          language.
        </span>
      ) : (
        `Loading ${name}…`
      )}
    </p>
  );
}
