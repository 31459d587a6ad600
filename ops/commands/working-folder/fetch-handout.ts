/** Fetches a cohort's own kata from a site, which may say anything. */
import { isLaterKata } from '#content/reserved-slugs.ts';
import { kataTaskSchema } from '#contract/api/own-katas.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { languages } from '#contract/language/languages.ts';
import { isLocalLanguage, languageName, type TerminalLanguage } from '#contract/language/local-languages.ts';
import { withOr } from '#contract/text/lists.ts';
import { UsageError } from '../grade/exit-code.ts';
import { shown } from '../grade/paint.ts';
import { askSite } from '../submit/ask-site.ts';
import { readSite } from '../submit/read-site.ts';
import type { Terminal } from '../submit/terminal.ts';
import type { Handout } from './handout.ts';

/** Undefined if the name means a kata that we ship. Throws a `UsageError` if the site refuses. */
export async function fetchHandout(
  name: string,
  language: TerminalLanguage,
  terminal: Terminal,
): Promise<Handout | undefined> {
  // A cohort's kata may have the name of one of ours. Without the site, ours is still the best answer.
  const mayBeOurs = isLaterKata(name);
  try {
    const site = { ...terminal, ...readSite(terminal.env), ifAway: 'Try again later.', isOptional: mayBeOurs };
    const query = isLocalLanguage(language) ? '' : `?language=${language}`;
    const answer = await askSite(site, `/katas/${name}/task${query}`, kataTaskSchema);
    if (!isOwnKata(answer.slug) && mayBeOurs) return undefined;
    if (!isLocalLanguage(language)) {
      const { contract, starter, pictures, ...named } = answer;
      const files = Object.entries(pictures).map(([path, bytes]) => [path, Buffer.from(bytes, 'base64')] as const);
      return { ...named, pictures: new Map(files), code: { language, contract, starter } };
    }
  } catch (error) {
    if (!mayBeOurs) throw error;
    terminal.warn(`Starting the ${name} that we ship, because your site gave none: ${shown((error as Error).message)}`);
    return undefined;
  }
  throw new UsageError(
    `Only your site can judge your cohort’s ${name}, and it has no ${languageName(language)}. Choose ${withOr(languages)}.${mayBeOurs ? ` Ours is dojo--${name}.` : ''}`,
  );
}
