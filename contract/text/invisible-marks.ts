/** Invisible characters, which mail programs, chats and right-to-left text add to copied text. */

/** Joiners belong to the spelling of Persian and the Indic scripts, and hold an emoji together. */
export const joinerInUse =
  /(?<=[\p{L}\p{M}])(?<=[\u0600-\u109F\u1780-\u18AF])[\u200C\u200D]|(?<=[\p{Extended_Pictographic}\p{Emoji_Modifier}]\uFE0F?)\u200D(?=\p{Extended_Pictographic})/u;
/** The flags of England, Scotland and Wales spell their region in invisible tags. */
const regionalFlag = /\u{1F3F4}[\u{E0061}-\u{E007A}]{5}\u{E007F}/u;
/** Format characters, the Hangul fillers and the placeholder for a pasted picture. */
const invisible = /[\p{Cf}\u115F\u1160\u3164\uFFA0\uFFFC]/u;
const marks = new RegExp(`(${joinerInUse.source}|${regionalFlag.source})|${invisible.source}`, 'gu');

/** Removes invisible marks, except those that shape a visible character. `marks` is slow, and most texts have none. */
export const withoutInvisibleMarks = (text: string): string =>
  invisible.test(text) ? text.replaceAll(marks, '$1') : text;
