/** Room for all of our texts and those of some hundred own katas, at the usual size. */
const charactersMax = 4_000_000;

/** Remembers what was made of each text. Instructors can upload any number of texts, so it starts afresh when full. */
export function textMemo<Made>(): (text: string, make: () => Made) => Made {
  const known = new Map<string, Made>();
  let characters = 0;
  return (text, make) => {
    if (known.has(text)) return known.get(text)!;
    const made = make();
    characters += text.length;
    if (characters > charactersMax) {
      known.clear();
      characters = text.length;
    }
    known.set(text, made);
    return made;
  };
}
