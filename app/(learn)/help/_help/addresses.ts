/** How the manual's pages and links map to the site's addresses. Pure. */

export const addressOf = (name: string): string => (name === 'learning' ? '/help' : `/help/${name}`);

/** Released addresses whose page is now part of another. */
export const movedGuides: ReadonlyMap<string, string> = new Map([
  ['editor', '/help/languages#the-editor'],
  ['python', '/help/languages#python'],
  ['go', '/help/languages#go'],
  ['judge', '/help/verdicts'],
  ['executions', '/help/verdicts#step-through-it'],
  ['break-it', '/help/verdicts#break-it'],
  ['rosters', '/help/teaching#import-a-roster'],
  ['incidents', '/help/courses#choose-the-incidents'],
  ['reviewing', '/help/helping#review-written-work'],
]);

/** The address of a file that the manual links to and the site serves. */
export const downloadTarget = (href: string): string | undefined => /^\.\.\/\.\.\/public(\/.+)$/.exec(href)?.[1];

/** Where a link in the manual leads on the site. A test checks that each finds its page and heading. */
export const linkTarget = (href: string): string =>
  href.replace(/^(?:\.\.\/\w+\/)?([\w-]+)\.md/, (_path, name: string) => addressOf(name));

/** A heading's anchor, as the manual's links spell it. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');
