/** The one reading of join codes and room codes, which people hear or copy from a screen, and type on any keyboard. */

/** Unicode counts three keyboards' dashes as letters: the Japanese long vowel, the Arabic tatweel and a lone Korean eu. */
const dashes = /[\p{Pd}−ー\u0640\u1173]/gu;
/** Accents, and the optional points of Hebrew and Arabic. Other marks spell a word, as vowels do in Hindi and Thai. */
const accents = /(?=\p{M})[\u0300-\u036F\u0591-\u06ED]/gu;
/** Letters that Unicode does not take apart, and Persian's forms of two Arabic letters. */
const plainLetters: Readonly<Record<string, string>> = {
  Æ: 'AE',
  Ð: 'D',
  Đ: 'D',
  Ħ: 'H',
  Ł: 'L',
  Ø: 'O',
  Œ: 'OE',
  Þ: 'TH',
  '\u06A9': '\u0643',
  '\u06CC': '\u064A',
};

/** Unicode lists each script's digits in a row from zero, and some rows adjoin. */
function asciiDigit(digit: string): string {
  let before = 0;
  while (/\p{Nd}/u.test(String.fromCodePoint(digit.codePointAt(0)! - before - 1))) before += 1;
  return String(before % 10);
}

const katakana = (hiragana: string): string => String.fromCodePoint(hiragana.codePointAt(0)! + 0x60);

/** Evens out case, width, accents, digits and dashes, but keeps spaces and punctuation. */
export const plainlySpelt = (text: string): string =>
  text
    .replaceAll(/[\p{Cf}\p{Default_Ignorable_Code_Point}\uFFFC]/gu, '')
    .normalize('NFKD')
    // Through lower case, ẞ becomes SS too.
    .toLowerCase()
    .toUpperCase()
    .replaceAll(accents, '')
    .normalize('NFC')
    .replaceAll(/\p{L}/gu, (letter) => plainLetters[letter] ?? letter)
    .replaceAll(/[ぁ-ゖ]/g, katakana)
    .replaceAll(/\p{Nd}/gu, asciiDigit)
    .replaceAll(dashes, '-');

/** Some keyboards' apostrophes count as letters, and go too. */
export const lettersOf = (text: string): string => text.replaceAll(/[^\p{L}\p{M}\p{N}]|[ʻʼ]/gu, '');

/** Two typings mean one code if this makes them equal. A code of punctuation alone keeps it, or any other would match. */
export function asHeard(code: string): string {
  const plain = plainlySpelt(code.replaceAll(/\s/g, ''));
  return lettersOf(plain).replaceAll(/[IL]/g, '1').replaceAll('O', '0') || plain || code.trim();
}
