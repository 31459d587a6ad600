/**
 * Turns assignments' titles into the headings of a platform's file. A platform matches them with its own assignments by
 * name, so a title changes only if an importer or a spreadsheet would misread it. lms-layouts.ts names the sources. Pure.
 */
import { visibleText } from '#content/words/visible-text.ts';
import { defuseFormulas } from '#contract/text/defuse-formulas.ts';
import type { Gradebook } from './gradebook.ts';

/** Importers find a column by its heading, so one that is `reserved` or already used gets a number. */
const headingsFor =
  (reserved: readonly string[], mend: (title: string) => string) =>
  ({ assignments }: Gradebook): string[] => {
    const used = new Set(reserved.map((one) => one.toLowerCase()));
    return assignments.map(({ title }) => {
      const mended = defuseFormulas(mend(visibleText(title)).replaceAll(/\s+/g, ' ').trim()) || 'Assignment';
      let heading = mended;
      for (let number = 2; used.has(heading.toLowerCase()); number += 1) heading = `${mended} [${number}]`;
      used.add(heading.toLowerCase());
      return heading;
    });
  };

/** Importers look for their phrases with these very capitals. */
const inSentenceCase = (phrase: string): string => phrase[0] + phrase.slice(1).toLowerCase();

/** Canvas drops a column whose heading mentions one of its totals, and takes a last number in brackets for an id. */
export const canvasHeadings = headingsFor(
  [
    'Student',
    'LastName',
    'FirstName',
    'ID',
    'SIS User ID',
    'SIS Login ID',
    'Section',
    'Integration ID',
    'Root Account',
  ],
  (title) =>
    title
      .replaceAll(/(Current|Final|Override) (Score|Points|Grade)|Points Possible/g, inSentenceCase)
      .replace(/\((\d+)\)$/, '[$1]'),
);

/** Moodle reads a grade item's name as HTML. */
export const moodleHeadings = headingsFor(['Email address', 'ID number'], (title) => title.replaceAll(/[<>]/g, ' '));

/** In Brightspace's headings, an item's type and properties follow its name, which may contain none of these signs. */
export const brightspaceHeadings = headingsFor([], (title) =>
  title.replaceAll(/[/"*<>+=|,%]/g, ' ').replaceAll(/(Points|Text) +Grade|Grade +Symbol/g, inSentenceCase),
);
