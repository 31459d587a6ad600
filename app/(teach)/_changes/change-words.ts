/** Describes a change in a few words. Other columns say who made it and whom it affects. */
import { extraWords } from '#contract/teaching/extra-time.ts';
import { counted } from '#contract/text/counted.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import { incidentName, incidentTitle } from '#ui/prose/incident-name.ts';
import { assignmentName, datesText, kataTitle, languagesText, savedWords, wallText } from './assignment-words.ts';

export function changeWords({ kind, detail }: ChangeOf): string {
  switch (kind) {
    case 'account-removed':
      return 'Removed the account';
    case 'account-restored':
      return 'Restored the account';
    case 'email-changed':
      return 'Changed the account’s email from the command line';
    case 'account-erased':
      return 'Erased the account';
    case 'erasure-repeated':
      return 'Erased the account again, after a restore or an interruption';
    case 'erasure-declined':
      return 'Declined a request for erasure';
    case 'operator-made':
      return 'Granted operator access';
    case 'operator-dismissed':
      return 'Revoked operator access';
    case 'password-link-made':
      return 'Created a password reset link';
    case 'password-reset':
      return 'Created a password reset link from the command line';
    case 'text-imported':
      return `Stored the report “${incidentTitle(detail.incident)}”, ${counted(detail.words, 'word')}`;
    case 'text-undone':
      return `Undid the latest change to the report “${incidentTitle(detail.incident)}”`;
    case 'text-removed':
      return `Removed the report “${incidentTitle(detail.incident)}”`;
    case 'cohort-made':
      return `Created the cohort “${detail.name}”${detail.from === undefined ? '' : ` as a copy of “${detail.from}”`}`;
    case 'cohort-renamed':
      return `Renamed the cohort from “${detail.from}” to “${detail.to}”`;
    case 'cohort-archived':
      return 'Archived the cohort';
    case 'cohort-restored':
      return 'Restored the cohort';
    case 'code-replaced':
      return 'Replaced the join code';
    case 'instructor-appointed':
      return `Appointed an ${detail.assistant ? 'assistant' : 'instructor'}`;
    case 'instructor-left':
      return 'Stepped down as an instructor';
    case 'instructor-dismissed':
      return 'Removed an instructor';
    case 'learner-dismissed':
      return 'Removed a learner';
    case 'learner-left':
      return 'Left the cohort';
    case 'learner-rejoined':
      return 'Rejoined the cohort as a learner';
    case 'learner-changed-email':
      return 'Changed their email, which the gradebook uses';
    case 'roster-imported':
      return `Imported a roster: ${detail.added} added, ${detail.updated} updated, ${detail.unlisted} no longer listed`;
    case 'invitation-corrected':
      return detail.from === detail.to
        ? `Corrected the details for ${detail.to} on the roster`
        : `Corrected an email address on the roster from ${detail.from} to ${detail.to}`;
    case 'invitation-matched':
      return `Matched a learner to ${detail.email} on the roster`;
    case 'invitations-mailed':
      return `Emailed ${detail.count === 1 ? 'an invitation' : `${detail.count} invitations`}`;
    case 'invitation-replaced':
      return `Replaced the personal link for ${detail.email}`;
    case 'invitation-removed':
      return `Removed the invitation for ${detail.email}`;
    case 'notice-posted':
      return `Posted the notice “${detail.text}”`;
    case 'notice-removed':
      return 'Removed the notice';
    case 'rule-note-saved':
      return `Saved a note on the rule ${detail.rule} of ${kataTitle(detail.kata)}: “${detail.text}”`;
    case 'rule-note-removed':
      return `Removed the note on the rule ${detail.rule} of ${kataTitle(detail.kata)}`;
    case 'zone-set':
      return `Changed the time zone from ${detail.from} to ${detail.to}`;
    case 'assignment-saved':
      return savedWords(detail);
    case 'assignment-removed':
      return `Removed ${assignmentName(detail)} from the course`;
    case 'assignment-restored':
      return `Restored ${assignmentName(detail)} to the course`;
    case 'dates-set':
      return `Set the dates for ${kataTitle(detail.kata)}: ${datesText(detail)}`;
    case 'dates-removed':
      return `Removed the dates for ${kataTitle(detail.kata)}`;
    case 'kata-set':
      return `Added ${kataTitle(detail.kata)} to the course`;
    case 'kata-unset':
      return `Took ${kataTitle(detail.kata)} out of the course`;
    case 'kata-locked':
      return `Locked ${kataTitle(detail.kata)} until it opens`;
    case 'kata-unlocked':
      return `Unlocked ${kataTitle(detail.kata)}`;
    case 'partial-credit-set':
      return `Turned partial credit ${detail.partial ? 'on' : 'off'} for ${kataTitle(detail.kata)}`;
    case 'points-set':
      return `Changed ${kataTitle(detail.kata)} from ${counted(detail.from, 'point')} to ${counted(detail.to, 'point')}`;
    case 'languages-set':
      return `Set the languages that earn points: ${languagesText(detail.languages)}`;
    case 'solutions-set':
      return detail.closedUntilPass
        ? 'Closed solutions and levels until a pass'
        : 'Opened solutions and levels before a pass';
    case 'personal-incidents-set':
      return `${detail.allowed ? 'Allowed' : 'Stopped'} points for outages of learners’ own choice`;
    case 'incidents-chosen':
      return `Chose the incidents: ${detail.incidents.map((slug) => incidentName(slug, detail.titles)).join('; ') || 'all'}`;
    case 'incident-added':
      return `Added the incident “${detail.title}”`;
    case 'incident-edited':
      return `Edited the incident “${detail.title}”: ${detail.changed.join(', ').replace('url', 'link')}`;
    case 'incident-withdrawn':
      return `Withdrew the incident “${detail.title}”`;
    case 'incident-offered':
      return `Offered the incident “${detail.title}” again`;
    case 'extra-time-set':
      return `Set extra time: ${extraWords(detail) ?? 'none'}`;
    case 'grade-adjusted':
      return `Adjusted ${adjustmentText(detail)}`;
    case 'adjustment-undone':
      return `Undid an adjustment to ${adjustmentText(detail)}`;
    case 'lateness-excused':
      return `Excused lateness in ${kataTitle(detail.kata)}`;
    case 'excuse-withdrawn':
      return `Withdrew the excuse for lateness in ${assignmentName(detail)}`;
    case 'minutes-granted':
      return `Granted ${counted(detail.minutes, 'minute')} for ${assignmentName(detail)}`;
    case 'pass-added':
      return `Added a pass for ${kataTitle(detail.kata)} on a submission that ${detail.outcome === 'internal-error' ? 'had got an internal error' : 'an older suite had failed'}`;
    case 'points-regraded':
      return `Regraded ${assignmentName(detail)} from ${detail.from} to ${counted(detail.to, 'point')}${detail.adjusted === null ? '' : `, but the adjustment to ${detail.adjusted} stands`}`;
    case 'comment-written':
      return `Commented on a submission for ${kataTitle(detail.kata)}`;
    case 'request-closed':
      return `Marked a question on ${kataTitle(detail.kata)} as answered`;
    case 'text-reviewed':
      return `${detail.outcome === 'accepted' ? 'Accepted' : 'Returned'} written work on ${kataTitle(detail.kata)}`;
    case 'exam-set':
      return `Made ${kataTitle(detail.kata)} an exam: ${counted(detail.minutes, 'minute')}, ${detail.fromMemory ? 'from memory' : 'timed'}, hints ${detail.hints ? 'on' : 'off'}`;
    case 'exam-unset':
      return `Made ${kataTitle(detail.kata)} an ordinary kata again`;
    case 'room-code-set':
      return `Set the room code for ${kataTitle(detail.kata)}`;
    case 'room-code-removed':
      return `Removed the room code for ${kataTitle(detail.kata)}`;
    case 'window-set':
      return `Set ${windowName(detail)}: ${datesText(detail)}`;
    case 'window-removed':
      return `Removed ${windowName(detail)}`;
    case 'browser-admitted':
      return `Admitted another browser to ${assignmentName(detail)}`;
    case 'exam-reopened':
      return `Reopened ${detail.title === undefined ? 'the exam in ' : ''}${assignmentName(detail)} for ${counted(detail.minutes, 'minute')}`;
    case 'resit-allowed':
      return `Allowed a resit of ${assignmentName(detail)}: ${datesText(detail)}`;
  }
}

const windowName = ({ section, ...about }: ChangeOf<'window-removed'>['detail']): string =>
  `${section === null ? 'a learner’s other dates' : `the other dates of section “${section}”`} for ${assignmentName(about)}`;

function adjustmentText({ points, due, reason, ...about }: ChangeOf<'grade-adjusted'>['detail']): string {
  const subject = reason === undefined ? assignmentName(about) : `${assignmentName(about)} (“${reason}”)`;
  const moves = [
    points && `points from ${points.from} to ${points.to}`,
    due && `due time from ${wallText(due.from)} to ${wallText(due.to)}`,
  ].filter(Boolean);
  return moves.length === 0 ? subject : `${subject}: ${moves.join(', ')}`;
}
