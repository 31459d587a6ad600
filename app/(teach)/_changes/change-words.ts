/** Describes a change in a few words. Other columns say who made it and whom it affects. */
import { extraWords } from '#contract/teaching/extra-time.ts';
import { counted } from '#contract/text/counted.ts';
import type { ChangeKind, ChangeOf } from '#domain/change/changes.ts';
import { incidentName, incidentTitle } from '#ui/prose/incident-name.ts';
import { assignmentName, datesText, languagesText, savedWords, wallText, type Titled } from './assignment-words.ts';

type Details = { [Kind in ChangeKind]: Titled<ChangeOf<Kind>['detail']> };

/** `kataTitle` is that of the entry's kata, if it has one. */
export const changeWords = ({ kind, detail }: ChangeOf, kataTitle = ''): string =>
  wordsOf(kind, { ...detail, kataTitle } as Details[ChangeKind]);

const wordsOf = <Kind extends ChangeKind>(kind: Kind, detail: Details[Kind]): string => wordings[kind](detail);

const wordings: { [Kind in ChangeKind]: (detail: Details[Kind]) => string } = {
  'account-removed': () => 'Removed the account',
  'account-restored': () => 'Restored the account',
  'email-changed': () => 'Changed the account’s email from the command line',
  'account-erased': () => 'Erased the account',
  'erasure-repeated': () => 'Erased the account again, after a restore or an interruption',
  'erasure-declined': () => 'Declined a request for erasure',
  'operator-made': () => 'Granted operator access',
  'operator-dismissed': () => 'Revoked operator access',
  'password-link-made': () => 'Created a password reset link',
  'password-reset': () => 'Created a password reset link from the command line',
  'text-imported': ({ incident, words }) => `Stored the report “${incidentTitle(incident)}”, ${counted(words, 'word')}`,
  'text-undone': ({ incident }) => `Undid the latest change to the report “${incidentTitle(incident)}”`,
  'text-removed': ({ incident }) => `Removed the report “${incidentTitle(incident)}”`,
  'platform-added': ({ name }) => `Added the platform “${name}”`,
  'platform-saved': ({ name }) => `Saved the details of the platform “${name}”`,
  'platform-removed': ({ name }) => `Removed the platform “${name}”`,
  'person-unlinked': ({ name }) => `Unlinked the account from the platform “${name}”`,
  'course-linked': ({ title }) => `Linked the platform’s course “${title}”`,
  'course-unlinked': ({ title }) => `Unlinked the platform’s course “${title}”`,
  'grades-resumed': ({ title }) => `Resumed sending grades to “${title}”`,
  'grades-resent': ({ title }) => `Sent grades to “${title}” again`,
  'zeros-sent': ({ title }) => `Sent the zeros to “${title}”`,
  'zeros-withdrawn': ({ title }) => `Took the zeros back from “${title}”`,
  'ways-in-closed': () => 'Closed the join code and the roster’s links',
  'staff-asked': () => 'Came from the platform as staff, and asked to assist',
  'staff-declined': () => 'Declined an assistant from the platform',
  'learner-admitted': () => 'Admitted a learner to an exam',
  'learner-off-platform': () => 'Marked a learner as not on the platform',
  'assistant-arrived': () => 'Joined from the platform as an assistant',
  'cohort-made': ({ name, from }) =>
    `Created the cohort “${name}”${from === undefined ? '' : ` as a copy of “${from}”`}`,
  'cohort-renamed': ({ from, to }) => `Renamed the cohort from “${from}” to “${to}”`,
  'cohort-archived': () => 'Archived the cohort',
  'cohort-restored': () => 'Restored the cohort',
  'code-replaced': () => 'Replaced the join code',
  'instructor-appointed': ({ assistant }) => `Appointed an ${assistant ? 'assistant' : 'instructor'}`,
  'instructor-left': () => 'Stepped down as an instructor',
  'instructor-dismissed': () => 'Removed an instructor',
  'learner-dismissed': () => 'Removed a learner',
  'learner-left': () => 'Left the cohort',
  'learner-rejoined': () => 'Rejoined the cohort as a learner',
  'learner-changed-email': () => 'Changed their email, which the gradebook uses',
  'roster-imported': ({ added, updated, unlisted }) =>
    `Imported a roster: ${added} added, ${updated} updated, ${unlisted} no longer listed`,
  'invitation-corrected': ({ from, to }) =>
    from === to
      ? `Corrected the details for ${to} on the roster`
      : `Corrected an email address on the roster from ${from} to ${to}`,
  'invitation-matched': ({ email }) => `Matched a learner to ${email} on the roster`,
  'invitations-mailed': ({ count }) => `Emailed ${count === 1 ? 'an invitation' : `${count} invitations`}`,
  'invitation-replaced': ({ email }) => `Replaced the personal link for ${email}`,
  'invitation-removed': ({ email }) => `Removed the invitation for ${email}`,
  'notice-posted': ({ text }) => `Posted the notice “${text}”`,
  'notice-removed': () => 'Removed the notice',
  'rule-note-saved': ({ rule, kataTitle, text }) => `Saved a note on the rule ${rule} of ${kataTitle}: “${text}”`,
  'rule-note-removed': ({ rule, kataTitle }) => `Removed the note on the rule ${rule} of ${kataTitle}`,
  'kata-uploaded': ({ title }) => `Uploaded the kata “${title}”`,
  'kata-solutions-set': ({ title, shown }) => `${shown ? 'Opened' : 'Closed'} the solutions of “${title}” to learners`,
  'kata-regraded': ({ title }) => `Regraded the kata “${title}”`,
  'kata-withdrawn': ({ title }) => `Withdrew the kata “${title}”`,
  'kata-restored': ({ title }) => `Restored the kata “${title}”`,
  'kata-deleted': ({ title }) => `Deleted the kata “${title}”`,
  'zone-set': ({ from, to }) => `Changed the time zone from ${from} to ${to}`,
  'assignment-saved': savedWords,
  'assignment-removed': (detail) => `Removed ${assignmentName(detail)} from the course`,
  'assignment-restored': (detail) => `Restored ${assignmentName(detail)} to the course`,
  'dates-set': (detail) => `Set the dates for ${detail.kataTitle}: ${datesText(detail)}`,
  'dates-removed': ({ kataTitle }) => `Removed the dates for ${kataTitle}`,
  'kata-set': ({ kataTitle }) => `Added ${kataTitle} to the course`,
  'kata-unset': ({ kataTitle }) => `Took ${kataTitle} out of the course`,
  'kata-locked': ({ kataTitle }) => `Locked ${kataTitle} until it opens`,
  'kata-unlocked': ({ kataTitle }) => `Unlocked ${kataTitle}`,
  'partial-credit-set': ({ partial, kataTitle }) => `Turned partial credit ${partial ? 'on' : 'off'} for ${kataTitle}`,
  'points-set': ({ kataTitle, from, to }) =>
    `Changed ${kataTitle} from ${counted(from, 'point')} to ${counted(to, 'point')}`,
  'languages-set': ({ languages }) => `Set the languages that earn points: ${languagesText(languages)}`,
  'solutions-set': ({ closedUntilPass }) =>
    closedUntilPass ? 'Closed solutions and levels until a pass' : 'Opened solutions and levels before a pass',
  'personal-incidents-set': ({ allowed }) =>
    `${allowed ? 'Allowed' : 'Stopped'} points for outages of learners’ own choice`,
  'incidents-chosen': ({ incidents, titles }) =>
    `Chose the incidents: ${incidents.map((slug) => incidentName(slug, titles)).join('; ') || 'all'}`,
  'incident-added': ({ title }) => `Added the incident “${title}”`,
  'incident-edited': ({ title, changed }) =>
    `Edited the incident “${title}”: ${changed.join(', ').replace('url', 'link')}`,
  'incident-withdrawn': ({ title }) => `Withdrew the incident “${title}”`,
  'incident-offered': ({ title }) => `Offered the incident “${title}” again`,
  'extra-time-set': (detail) => `Set extra time: ${extraWords(detail) ?? 'none'}`,
  'grade-adjusted': (detail) => `Adjusted ${adjustmentText(detail)}`,
  'adjustment-undone': (detail) => `Undid an adjustment to ${adjustmentText(detail)}`,
  'lateness-excused': ({ kataTitle }) => `Excused lateness in ${kataTitle}`,
  'excuse-withdrawn': (detail) => `Withdrew the excuse for lateness in ${assignmentName(detail)}`,
  'minutes-granted': (detail) => `Granted ${counted(detail.minutes, 'minute')} for ${assignmentName(detail)}`,
  'pass-added': ({ kataTitle, outcome }) =>
    `Added a pass for ${kataTitle} on a submission that ${outcome === 'internal-error' ? 'had got an internal error' : 'an older suite had failed'}`,
  'assignment-regraded': ({ version, excluded, withLosses, ...detail }) =>
    `Regraded ${assignmentName(detail)}${version === undefined ? '' : ` by version ${version}`}${excluded.length === 0 ? '' : ` without ${excluded.join(', ')}`}, and applied ${withLosses ? 'the gains and the losses' : 'the gains'}`,
  'points-regraded': (detail) =>
    `Regraded ${assignmentName(detail)} from ${detail.from} to ${counted(detail.to, 'point')}${detail.adjusted === null ? '' : `, but the adjustment to ${detail.adjusted} stands`}`,
  'comment-written': ({ kataTitle }) => `Commented on a submission for ${kataTitle}`,
  'request-closed': ({ kataTitle }) => `Marked a question on ${kataTitle} as answered`,
  'text-reviewed': ({ outcome, kataTitle }) =>
    `${outcome === 'accepted' ? 'Accepted' : 'Returned'} written work on ${kataTitle}`,
  'exam-set': ({ kataTitle, minutes, fromMemory, hints }) =>
    `Made ${kataTitle} an exam: ${counted(minutes, 'minute')}, ${fromMemory ? 'from memory' : 'timed'}, hints ${hints ? 'on' : 'off'}`,
  'exam-unset': ({ kataTitle }) => `Made ${kataTitle} an ordinary kata again`,
  'room-code-set': ({ kataTitle }) => `Set the room code for ${kataTitle}`,
  'room-code-removed': ({ kataTitle }) => `Removed the room code for ${kataTitle}`,
  'window-set': (detail) => `Set ${windowName(detail)}${onOtherKata(detail)}: ${datesText(detail)}`,
  'window-removed': (detail) => `Removed ${windowName(detail)}`,
  'browser-admitted': (detail) => `Admitted another browser to ${assignmentName(detail)}`,
  'exam-reopened': (detail) =>
    `Reopened ${detail.title === undefined ? 'the exam in ' : ''}${assignmentName(detail)} for ${counted(detail.minutes, 'minute')}`,
  'resit-allowed': (detail) =>
    `Allowed a resit of ${assignmentName(detail)}${onOtherKata(detail)}: ${datesText(detail)}`,
  'exam-released': ({ what, released, ...about }) =>
    `${released ? 'Released' : 'Closed'} ${what === 'verdicts' ? 'the verdicts of' : 'practice for'} ${assignmentName(about)}${onOtherKata(about)}`,
};

const onOtherKata = ({ otherKata }: { otherKata?: string }): string => (otherKata ? `, on “${otherKata}”` : '');

const windowName = ({ section, ...about }: Details['window-removed']): string =>
  `${section === null ? 'a learner’s other dates' : `the other dates of section “${section}”`} for ${assignmentName(about)}`;

function adjustmentText({ points, due, exempt, reason, ...about }: Details['grade-adjusted']): string {
  const subject = reason === undefined ? assignmentName(about) : `${assignmentName(about)} (“${reason}”)`;
  const moves = [
    exempt && 'exempt',
    points && `points from ${points.from} to ${points.to}`,
    due && `due time from ${wallText(due.from)} to ${wallText(due.to)}`,
  ].filter(Boolean);
  return moves.length === 0 ? subject : `${subject}: ${moves.join(', ')}`;
}
