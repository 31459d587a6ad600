/** Why a plan cannot be saved. Pure: the form shows a fault at once, and the server refuses with the same words. */
import type { Kata } from '../kata-definition/kata.ts';
import { examMinutesMax, isRoomCode, roomCodeLengthMax, roomCodeLengthMin } from './exam-fields.ts';
import type { KataDates, KataTerms, Plan } from './plan.ts';

export type PlannedKata = Pick<Kata, 'slug' | 'title' | 'languages' | 'stages'>;

const pointsMax = 1000;

/** NaN unless the text is a whole number within the limit. */
export const readPoints = (text: string): number =>
  /^(\d{1,4}|1,000)$/.test(text.trim()) && Number(text.replace(',', '')) <= pointsMax
    ? Number(text.replace(',', ''))
    : NaN;

export interface Fault {
  /** The name of the field to correct. */
  field: string;
  /** Null if it concerns the whole course. */
  kata: string | null;
  message: string;
}

/** In the order of the form. */
export function faultsOf(plan: Omit<Plan, 'zone'>, katas: readonly PlannedKata[]): Fault[] {
  const faults = katas.flatMap((kata) => faultsOfKata(kata, plan.katas[kata.slug]!));
  if (plan.languages.length === 0)
    faults.unshift({ field: 'languages', kata: null, message: 'No language earns points. Tick at least one.' });
  if (!Object.values(plan.katas).some(({ isSet }) => isSet))
    faults.push({ field: 'katas', kata: null, message: 'No kata is set. Tick at least one.' });
  return faults;
}

/** Dates in this format sort correctly as strings. */
const isOutOfOrder = ({ opens, due }: KataDates): boolean => opens !== null && due !== null && due <= opens;

function faultsOfKata(kata: PlannedKata, terms: KataTerms): Fault[] {
  const { slug, title } = kata;
  const faults: Fault[] = [];
  const add = (field: string, message: string) => faults.push({ field: `${field}:${slug}`, kata: slug, message });
  if (Number.isNaN(terms.points))
    add('points', `${title}: enter points as a whole number from 0 to 1,000, without decimals.`);
  if (terms.partial && !kata.stages?.length) add('partial', `${title} has no stages, so it can’t give partial credit.`);
  if (terms.examMinutes === null) checkOrdinary(kata, terms, add);
  else checkExam(kata, terms, add);
  return faults;
}

type AddFault = (field: string, message: string) => void;

function checkOrdinary({ title }: PlannedKata, terms: KataTerms, add: AddFault): void {
  if (terms.locked && terms.opens === null)
    add('opens-day', `${title} is locked, but has no opening date. Enter one, or choose Open.`);
  if (isOutOfOrder(terms)) add('due-day', `${title} is due before it opens. Change one of the two dates.`);
  // Only a merge leaves these: one instructor changed the exam while another unset it.
  if (terms.examFromMemory || terms.examHints || terms.roomCode !== null)
    add('exam', `${title} would have an exam’s settings, but no exam.`);
}

function checkExam({ title, languages }: PlannedKata, terms: KataTerms, add: AddFault): void {
  if (languages.length === 0) add('exam', `${title} has no code to judge, so it can’t be an exam.`);
  else if (terms.locked) add('exam', `${title} can’t be both locked and an exam. Reload the page, and choose one.`);
  if (terms.opens === null) add('opens-day', `${title} is an exam. Enter when its window opens.`);
  if (terms.due === null) add('due-day', `${title} is an exam. Enter when its window closes.`);
  if (isOutOfOrder(terms)) add('due-day', `${title} must close after it opens. Change one of the two dates.`);
  if (Number.isNaN(terms.examMinutes))
    add('minutes', `${title}: enter the exam’s minutes as a whole number from 1 to ${examMinutesMax}.`);
  if (terms.examFromMemory && terms.examHints) add('hints', `${title}: an exam from memory has no hints.`);
  if (terms.roomCode !== null && !isRoomCode(terms.roomCode))
    add(
      'code',
      `${title}: enter a room code of ${roomCodeLengthMin} to ${roomCodeLengthMax} letters, digits or hyphens, or none.`,
    );
}
