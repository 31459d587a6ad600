/** What an instructor is shown before a change moves learners' points. */
import { z } from 'zod';

export const confirmationSchema = z.string().max(200).optional();

export interface NamedLearner {
  id: string;
  /** Safe to show as it is. */
  name: string;
  left: boolean;
}

/** The learners whose points in one assignment change in the same way, by name. */
export interface ChangeGroup {
  title: string;
  from: number;
  to: number;
  learners: readonly NamedLearner[];
}

export interface Preview {
  moved: readonly ChangeGroup[];
  /** Why the instructor is asked again: what has changed since the preview that they confirmed. */
  outdatedBy: 'course' | 'grades' | null;
  /** The fingerprints of the change and of the list, and the moment until which the list may differ. */
  confirmation: string;
}
