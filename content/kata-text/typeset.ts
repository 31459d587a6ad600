/** Typesets the formulas of one text. They are hostile: a line of TeX can ask for any amount of work. Pure. */
import katex from 'katex';
import { grouped } from '#contract/text/counted.ts';
import { excerpt } from './tree.ts';

export type Typeset = { kind: 'html'; html: string } | { kind: 'refused'; reason: string };

const formulasMax = 1_000;
const texUnitsMax = 2_000;
/** Some commands lay their argument out twice, so the work can double with each level. */
const depthMax = 10;
/** For all of a text's formulas. A simple one takes about 500 characters. */
const htmlUnitsMax = 1_500_000;

/** A macro can multiply its argument without bound. Names with @ are KaTeX's own, and the last three write to our log. */
const refusedCommand =
  /\\(?:[gex]?def|let|futurelet|global|long|(?:re)?newcommand|providecommand|expandafter|show|(?:err)?message)(?![a-z])|\\[a-z]*@[a-z]+/i;
/** KaTeX makes as many columns as this asks for. */
const manyColumns = /\\begin\s*\{align(?:ed)?at\*?\}(?!\s*\{\s*\d{1,2}\s*\})/;

function nesting(tex: string): number {
  let depth = 0;
  let deepest = 0;
  for (const [token] of tex.matchAll(/\\(?:begin|end|left|right|[be]group)(?![a-z])|\\[^]|[{}]/gi)) {
    if (/^(\{|\\begin|\\left|\\bgroup)$/.test(token)) depth += 1;
    else if (/^(\}|\\end|\\right|\\egroup)$/.test(token)) depth = Math.max(0, depth - 1);
    deepest = Math.max(deepest, depth);
  }
  return deepest;
}

function whyTooCostly(tex: string): string | undefined {
  if (tex.length > texUnitsMax) return `it has more than ${grouped(texUnitsMax)} characters. Split it.`;
  const [command] = refusedCommand.exec(tex) ?? manyColumns.exec(tex) ?? [];
  if (command) return `it uses ${excerpt(command)}. Write it without that.`;
  return nesting(tex) > depthMax ? `it nests more than ${depthMax} deep. Split it.` : undefined;
}

/** To TeX, % begins a comment. One that follows a digit, or that no further line follows, is meant as a sign. */
const withPercentSigns = (tex: string): string => tex.trim().replaceAll(/(?<=\d ?)%|(?<!\\)%(?!.*\n)/g, '\\%');

/** Returns a function that takes a text's formulas in turn, until they have used up its limits. */
export function typesetter(): (tex: string, isDisplay: boolean) => Typeset {
  let formulas = 0;
  let htmlUnits = 0;
  return (tex, displayMode) => {
    formulas += 1;
    const isSpent = formulas > formulasMax || htmlUnits > htmlUnitsMax;
    const reason = isSpent ? 'this file has too many formulas before it. Keep fewer.' : whyTooCostly(tex);
    if (reason) return { kind: 'refused', reason };
    try {
      const html = katex
        .renderToString(withPercentSigns(tex), { displayMode, strict: 'ignore', trust: refuse, maxSize: 20 })
        // No reader needs the source.
        .replace(/<annotation [^>]*>[^<]*<\/annotation>/, '');
      htmlUnits += html.length;
      if (htmlUnits <= htmlUnitsMax) return { kind: 'html', html };
      return { kind: 'refused', reason: 'the formulas of this file are too large together. Keep fewer.' };
    } catch (error) {
      // KaTeX's own `message` repeats the formula.
      const { message, rawMessage = message } = error as Error & { rawMessage?: string };
      return { kind: 'refused', reason: `KaTeX cannot read it: ${excerpt(rawMessage)}.` };
    }
  };
}

/** KaTeX would show a link, a picture or HTML in a formula as a red word, and say nothing. */
function refuse({ command }: { command: string }): never {
  throw new Error(`${command} is not allowed`);
}
