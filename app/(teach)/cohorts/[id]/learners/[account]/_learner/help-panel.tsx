/** The help that a learner had: opened hints and granted minutes. */
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import { titleText } from '#content/kata-text/sections.ts';
import { visibleText, visibleTitle } from '#content/words/visible-text.ts';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { database } from '#server/database.ts';
import type { SheetAttempt } from '#server/summaries/learner/sheet.ts';
import { Link } from '#ui/controls/link.tsx';
import { DatedLine } from './dated-lines.tsx';

/** Shows only the newest. Each attempt's timeline has them all. */
const shownMax = 8;

export async function HelpPanel({ attempts, katas }: { attempts: readonly SheetAttempt[]; katas: KnownKatas }) {
  const hintName = await readHintNames(attempts, katas);
  const helps = attempts
    .flatMap((attempt) => [
      ...attempt.granted.map(({ minutes, by, at }) => ({
        attempt,
        at,
        what: `${minutes} min granted by ${visibleText(by)}`,
      })),
      ...attempt.hints.map(({ hint, at }) => ({ attempt, at, what: hintName(attempt.kata, hint) })),
    ])
    .toSorted((one, other) => other.at.getTime() - one.at.getTime());
  const note = helps.length > shownMax && `last ${shownMax} of ${helps.length}`;
  return (
    <Panel id="help" title="Hints and extra time" note={note}>
      {helps.length === 0 && <p className="py-2 text-13 text-ink-3">No hints used or extra time granted.</p>}
      <ul className="lines">
        {helps.slice(0, shownMax).map(({ attempt: { id, kata, number }, at, what }) => (
          <DatedLine key={`${id} ${what} ${at.getTime()}`} at={at}>
            {what}
            <Link href={`/attempts/${id}`} className="block w-fit text-12">
              {katas.titleOf(kata)}, attempt {number}
            </Link>
          </DatedLine>
        ))}
      </ul>
    </Panel>
  );
}

/** Reads only the katas in which a hint was opened. */
async function readHintNames(
  attempts: readonly SheetAttempt[],
  katas: KnownKatas,
): Promise<(kata: string, hint: number) => string> {
  const helped = katas.all.filter(({ slug }) => attempts.some(({ kata, hints }) => kata === slug && hints.length > 0));
  const texts = new Map(
    await Promise.all(
      helped.map(async (kata) => [kata.slug, (await readMaterial(database(), kata)).textsIn('typescript')] as const),
    ),
  );
  return (kata, hint) => {
    const section = texts.get(kata)?.hints[hint - 1];
    return section === undefined ? `Hint ${hint}` : `Hint ${hint}: ${visibleTitle(titleText(section))}`;
  };
}
