/** Whether a text is a truncated JSON document: one of its strings, arrays or objects never ends. */
export function isCutOff(text: string): boolean {
  let depth = 0;
  let inString = false;
  for (let i = 0; i < text.length; i++) {
    const char = text[i]!;
    if (inString && char === '\\') i++;
    else if (char === '"') inString = !inString;
    else if (!inString && '{['.includes(char)) depth++;
    else if (!inString && '}]'.includes(char)) depth--;
  }
  return inString || depth > 0;
}
