/** Each warning in words: what is wrong, what follows from it, and one thing to do. */
import { commandLine } from '#contract/command/command-line.ts';
import { mailIsOn } from '#contract/installation/mail-settings.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { counted } from '#contract/text/counted.ts';
import type { Warning } from '#server/summaries/installation/warnings.ts';
import { freeWords } from '#ui/text/disk-words.ts';
import { causeWords } from './cause-words.ts';
import { percent, spanWords } from './figure-words.ts';

export type WarningWords = { title: string; detail: string } & (
  | { fix: string; command?: string }
  | { link: string; href: string }
);

const freeSpace = 'Free up space, or move to a larger disk. Old backups in BACKUP_DIR are often the largest files.';

const backUp = (first: string): { fix: string; command: string } => ({
  fix: `${first} Until daily backups work again, make one yourself:`,
  command: commandLine('backup', 'FILE'),
});

export function warningWords(warning: Warning): WarningWords {
  switch (warning.kind) {
    case 'cannot-write':
      return {
        title: 'No one can save their work',
        detail: 'The database can’t write. Its disk is full, or it is read-only.',
        fix: 'Free up space on the database’s disk. No restart is needed, and browsers then save what they kept.',
      };
    case 'disk-full':
      return { title: 'The disk is full', detail: `${freeWords(warning.disk)}. Saves may fail.`, fix: freeSpace };
    case 'migrations-missing':
      return {
        title: 'The database is older than this site',
        detail: `It lacks ${counted(warning.count, 'migration')}, so pages may fail.`,
        fix: 'Restart the site. It applies migrations when it starts.',
      };
    case 'sign-on-fails':
      return {
        title: 'Single sign-on isn’t working',
        detail: warning.detail,
        fix: 'Check that this machine can reach the provider, and compare the settings with the client there. Restart the site if you change one.',
      };
    case 'no-worker':
      return {
        title: warning.starting ? 'The worker is still starting' : 'No worker is running',
        detail: `Nothing is being judged. ${counted(warning.waiting, 'job is', 'jobs are')} waiting, and none will be lost.`,
        ...(warning.starting
          ? { fix: 'Wait while it prepares its sandboxes. On a busy machine, that can take some minutes.' }
          : {
              fix: 'The log says why. If your workers run apart from the site, start one:',
              command: commandLine('start', 'worker'),
            }),
      };
    case 'no-worker-for':
      return {
        title: `No running worker has ${languageTraits[warning.language].name}`,
        detail:
          warning.jobs === 0
            ? 'It was added on this machine, but learners can’t use it.'
            : `${counted(warning.jobs, 'job is', 'jobs are')} waiting for one. Other languages are judged as usual.`,
        fix: 'Start the worker that had it, or run this on a worker’s machine:',
        command: commandLine('operator', `add-language ${warning.language}`),
      };
    case 'judge-starved':
      return {
        title: 'The judge is starved of CPU time',
        detail: `Worker ${warning.worker} got ${percent(warning.cpuShare)} of the CPU time that it could have used, so verdicts are slow. They are still right.`,
        fix: 'Stop other busy programs on its machine, or add cores. If the site runs there too, you can set JUDGE_PRIORITY=normal and restart, but pages will slow down under a class.',
      };
    case 'queue-stuck':
    case 'queue-slow':
      return { title: `Learners wait up to ${spanWords(warning.seconds)} for the judge`, ...causeWords(warning.cause) };
    case 'backup-failed':
      return {
        title: 'The last backup failed',
        detail: `${warning.ageSeconds === null ? 'There is no earlier one.' : `The newest is ${spanWords(warning.ageSeconds)} old.`} The error was: ${warning.message}`,
        ...backUp('Check that BACKUP_DIR is writable and has enough space.'),
      };
    case 'backup-unreadable':
      return {
        title: 'Couldn’t check the backups',
        detail: 'The file status.json in BACKUP_DIR is damaged or out of reach.',
        ...backUp('Check that the site can read BACKUP_DIR.'),
      };
    case 'backup-old':
      return {
        title: warning.ageSeconds === null ? 'No backup yet' : `No backup for ${spanWords(warning.ageSeconds)}`,
        detail: 'Recent work exists only in the database.',
        ...backUp('Search the log for “backup”, and check BACKUP_DIR.'),
      };
    case 'walls-missing':
      return {
        title: `${counted(warning.walls.length, 'sandbox wall is', 'sandbox walls are')} missing on ${warning.workers.length === 1 ? 'worker' : 'workers'} ${warning.workers.join(', ')}`,
        detail: warning.walls.map(({ note }) => note).join(' '),
        fix: 'Run this on the worker’s machine. It tries each wall and says what it finds:',
        command: commandLine('doctor'),
      };
    case 'internal-errors':
      return {
        title: `The judge failed on ${counted(warning.count, 'job')} in the last hour`,
        detail:
          'Learners saw an internal error. Workers try each submission again for about a day. Until it has a verdict, it earns nothing.',
        fix: 'Search the log for “ALERT”. The lines before it give the cause. Once that is fixed, judge the submissions that are left:',
        command: commandLine('regrade', '--apply'),
      };
    case 'mail-stuck':
      return {
        title: `${counted(warning.count, 'email is', 'emails are')} held up`,
        detail: warning.problem ?? 'No worker is sending mail.',
        fix: 'Check SMTP_URL and the mail server, and search the log for “mail”. The site keeps trying for up to a day.',
      };
    case 'mail-fails':
      return {
        title: `Email to the last ${warning.count} addresses failed`,
        detail: 'The mail server may be refusing all mail from this site.',
        fix: 'Read the reason under Mail, check SMTP_URL, and send a test email. Instructors can then send failed invitations again.',
      };
    case 'platform-fails':
      return {
        title: `${warning.platform.name} isn’t getting grades`,
        detail: `${warning.platform.problem} None will be lost.`,
        link: 'Open platform',
        href: `/platforms/${warning.platform.id}`,
      };
    case 'locked-out':
      return {
        title: `${counted(warning.count, 'person', 'people')} can’t sign in`,
        detail: `They requested a password reset. This site ${mailIsOn() ? 'couldn’t email them' : 'doesn’t send email'}, so pass the link on yourself.`,
        link: 'Open People',
        href: '/people',
      };
    case 'erasure-requested':
      return {
        title: `${counted(warning.count, 'person has', 'people have')} asked to be erased`,
        detail: `The longest wait is ${warning.days < 1 ? 'under a day' : counted(warning.days, 'day')}. If the GDPR applies, you must answer within a month.`,
        link: 'Open People',
        href: '/people',
      };
    case 'site-outdated':
      return {
        title: 'This site is older than its database',
        detail: 'A newer version has migrated the database.',
        fix: 'Upgrade this machine to the same version as the others.',
      };
    case 'disk-filling':
      return {
        title: 'The disk is filling up',
        detail: `${freeWords(warning.disk)}. No one can save their work when it is full.`,
        fix: freeSpace,
      };
  }
}

export function summaryWords(warnings: readonly Warning[]): string {
  const isBehind = warnings.some(({ kind }) => /^(queue-|no-worker|judge-starved|cannot-write)/.test(kind));
  const judging = isBehind ? 'Learners are being held up.' : 'Judging is keeping up.';
  if (warnings.length < 2) return `${judging} ${warnings.length === 0 ? 'Nothing' : 'One thing'} needs you.`;
  return `${judging} ${warnings.length} things need you, the worst first.`;
}
