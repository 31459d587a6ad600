/** The pages of the manual that the site shows, and how their links map to its addresses. Pure. */

/** By file name in docs. The pages for authors stay out, because they quote suites and solutions. */
export const guides = {
  tutorial: 'Your first kata',
  learning: 'Learning',
  editor: 'The editor',
  python: 'Python',
  go: 'Go',
  protocol: 'Any language',
  'own-frames': 'Frames for Raft, clocks and payments',
  executions: 'Executions',
  'break-it': 'Break it',
  judge: 'The judge',
  api: 'The API',
  reviewing: 'Reviewing',
  teaching: 'Teaching',
  helping: 'Helping',
  rosters: 'Rosters',
  courses: 'Courses',
  exams: 'Exams',
  incidents: 'Incidents',
  accounts: 'Accounts',
  operating: 'Operating',
} as const;
export type Guide = keyof typeof guides;

export const isGuide = (name: string): name is Guide => Object.hasOwn(guides, name);

/** An attempt from memory hides such a page. */
export const quotesRules = (guide: Guide): boolean =>
  ['tutorial', 'break-it', 'judge', 'protocol', 'own-frames'].includes(guide);

export const addressOf = (guide: Guide): string => (guide === 'learning' ? '/help' : `/help/${guide}`);

/** The address of a file that the manual links to and the site serves. */
export const downloadTarget = (href: string): string | undefined => /^\.\.\/public(\/.+)$/.exec(href)?.[1];

/** Where a link in the manual leads on the site. Null if the site does not show its target. */
export function linkTarget(href: string): string | null {
  if (/^(#|https:\/\/)/.test(href)) return href;
  const [, name = '', anchor = ''] = /^([\w-]+)\.md(#.*)?$/.exec(href) ?? [];
  return isGuide(name) ? addressOf(name) + anchor : null;
}

/** A heading's anchor, as the manual's links spell it. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');
