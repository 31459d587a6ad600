/** What an instructor should know about an assignment's terms before saving them. Pure. Code is in backticks. */
import { namesKata } from '#content/course/exam-words.ts';
import { dateNames, type DateName, type Terms } from '#content/course/terms.ts';
import { momentOf, oddHourOf, wallAt } from '#contract/teaching/moment-of.ts';
import { ranOutWords } from '#contract/teaching/reopening.ts';
import { shortWindowWords } from '#contract/teaching/window-length.ts';
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import { timeOf } from '#contract/text/wall-time.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Entry, ManagedCourse } from '#server/cohorts/assignment/select-course.ts';
import type { ListedKata } from './listed-kata.ts';

export interface Editing {
  course: Pick<ManagedCourse, 'zone' | 'nowMs' | 'uses' | 'unstaged' | 'entries'>;
  kata: ListedKata;
  /** As it is saved. Undefined for a new one. */
  entry?: Entry;
}

/** Not a string if it does not apply. */
type Note = unknown;

const isSaid = (note: Note): note is string => typeof note === 'string' && note !== '';

export function notesOn(terms: Terms, editing: Editing): string[] {
  const { course, kata, entry } = editing;
  const unstaged = course.unstaged.get(kata.slug);
  const others = entry && course.uses.get(entry.id)?.otherWindows;
  const isMoved = [...dateNames, 'examMinutes' as const].some((name) => terms[name] !== entry?.terms[name]);
  const isTurned = terms.supervised !== entry?.terms.supervised;
  return [
    earlierNote(terms, editing),
    kata.prose === 'argument' &&
      !terms.supervised &&
      !terms.timed &&
      !terms.partial &&
      'A pass earns all the points. To give points for the argument too, tick “Partial credit”.',
    ...dateNames.map((name) => oddHourNote(terms[name], name, course.zone)),
    ...(terms.supervised ? [...secrecyNotes(terms, editing), ...examNotes(terms, editing)] : []),
    kata.isOwn &&
      !terms.supervised &&
      (terms.opens
        ? 'Until it opens, learners see it as “Upcoming homework”, with its dates and points.'
        : 'Without an opening, learners see this kata as soon as it is set.'),
    (isMoved || isTurned) && others && otherDatesNote(others, terms, isTurned),
    terms.partial &&
      !terms.supervised &&
      entry?.beforeMarks &&
      'Here the argument earns its share regardless of its marks, as in earlier versions. To change that, save without partial credit, then tick it again.',
    terms.partial &&
      !terms.supervised &&
      unstaged &&
      `${counted(unstaged, 'learner has', 'learners have')} timed failures whose verdicts lack today’s stages. Ask an operator to run \`regrade\`, which supplies them.`,
  ].filter(isSaid);
}

function otherDatesNote(count: number, { supervised }: Terms, isTurned: boolean): string {
  const have = counted(count, 'learner or section has', 'learners or sections have');
  if (isTurned) return `Changing “Supervised” deletes its other dates, which ${have}.`;
  if (supervised) return `This doesn’t move its other dates, which ${have}.`;
  return `${have} other dates. An extension never ends before these dates, but an earlier date stays as it is.`;
}

function earlierNote({ supervised, opens, closes }: Terms, { kata, entry }: Editing): Note {
  if (!entry?.earlier) return null;
  const changes = [
    entry.earlier.locked && 'its lock ends',
    !supervised && (opens ?? closes) && 'its dates start to limit points',
    !supervised && kata.asksSentence && 'its points no longer need the one-sentence explanation',
    supervised && entry.terms.supervised && 'all code katas close from its opening until a learner has sat it',
  ].filter(isSaid);
  const listed = withAnd(changes);
  return listed && `This assignment is from an earlier version, so if you save a change, ${listed}.`;
}

function oddHourNote(wall: string | null, name: DateName, zone: string): Note {
  const odd = wall && oddHourOf(wall, zone, name === 'opens' ? 'opens' : 'due');
  if (!odd) return null;
  return odd.kind === 'twice'
    ? `${timeOf(wall)} occurs twice that day. The ${name === 'opens' ? 'first' : 'second'} one is used.`
    : `The clocks skip ${timeOf(wall)} that day, so ${timeOf(odd.shown)} is used instead.`;
}

function secrecyNotes({ title, examNamed }: Terms, { course, kata, entry }: Editing): Note[] {
  if (examNamed) return [];
  const others = course.entries.filter((other) => other.isSet && other.kata === kata.slug && other.id !== entry?.id);
  return [
    kata.isOwn &&
      others.some(({ terms }) => !terms.supervised) &&
      'This kata is also homework, so learners may know it. After the exam, that homework is closed until you release practice.',
    namesKata(title, kata) && 'Learners see the title, and this one gives the kata away.',
    entry &&
      (!entry.terms.supervised || entry.terms.examNamed) &&
      'Learners may have seen this assignment with its kata already. To keep the kata secret, add a new assignment instead.',
  ];
}

function examNotes(terms: Terms, editing: Editing): Note[] {
  const { opens, closes, examMinutes, examFromMemory, partial } = terms;
  if (opens === null || closes === null || examMinutes === null) return [];
  const { course, kata, entry } = editing;
  const use = entry && course.uses.get(entry.id);
  const { writing = 0, started = 0 } = use ?? {};
  const ranOut = use && examMinutes > (entry.terms.examMinutes ?? Infinity) && ranOutWords(use);
  const today = wallAt(course.nowMs, course.zone);
  const isMoved = !entry?.terms.supervised || opens !== entry.terms.opens || closes !== entry.terms.closes;
  return [
    !entry?.terms.supervised &&
      !kata.isOwn &&
      'Until the exam opens, a learner who passes this kata can read its solutions.',
    examFromMemory &&
      kata.fromMemory &&
      `From memory, this kata examines ${kata.fromMemory.asks}${partial ? ', so its points are all or nothing' : ''}.`,
    writing > 0 &&
      `${counted(writing, 'learner is', 'learners are')} sitting this exam now. More minutes or a later close extend their clocks, and no clock gets shorter.`,
    cutShortNote(closes, examMinutes, editing) ?? shortWindowWords(opens, closes, examMinutes, course.zone),
    isMoved && closes <= today && 'This window is already over, so nobody can start in it.',
    isMoved && started === 0 && opens <= today && today < closes && 'Learners can start as soon as you save.',
    ranOut,
    isMoved &&
      !ranOut &&
      started > writing &&
      `${counted(started - writing, 'learner has', 'learners have')} already sat this exam. Only a resit lets them sit again.`,
  ];
}

/** A learner who started after the close has other dates. */
function cutShortNote(closes: string, minutes: number, { course: { uses, zone }, entry }: Editing): string | null {
  const lastMs = entry && uses.get(entry.id)?.lastStart?.getTime();
  const closesMs = momentOf(closes, zone, 'due');
  if (!lastMs || lastMs >= closesMs) return null;
  const endMs = (Math.ceil(lastMs / minuteMs) + minutes) * minuteMs;
  return endMs > closesMs
    ? `The close at ${timeOf(closes)} cuts running clocks short. To give everyone ${counted(minutes, 'minute')}, close at ${timeOf(wallAt(endMs, zone))} or later.`
    : null;
}
