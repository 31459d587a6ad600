const [quote, backslash, comma, bracket, brace] = Buffer.from('"\\,[{');

/**
 * Counts the array items and object members in UTF-8 JSON without parsing it: the commas and opening brackets outside
 * strings. An empty array or object counts as one. No byte of a longer character can be mistaken for these.
 */
export function countValues(json: Uint8Array): number {
  let values = 0;
  let inString = false;
  for (let at = 0; at < json.length; at += 1) {
    const byte = json[at];
    if (byte === quote) inString = !inString;
    else if (inString) at += byte === backslash ? 1 : 0;
    else if (byte === comma || byte === bracket || byte === brace) values += 1;
  }
  return values;
}
