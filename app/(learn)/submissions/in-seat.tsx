import type { ReactNode } from 'react';
import type { Actor } from '#server/requests/session/actor.ts';
import { ExamSeat } from '#ui/exam/exam-seat.tsx';

/** A learner who studies a verdict of their exam is still present, and may paste what they copy from it. */
export const InSeat = ({ seat, children }: Pick<Actor, 'seat'> & { children: ReactNode }) =>
  seat ? <ExamSeat exam={{ attempt: seat.attempt, trial: false }}>{children}</ExamSeat> : children;
