'use server';
import { currentCaller } from '#server/requests/session/session.ts';
import { admit, type Admission, type Admitted } from './requests.ts';

/** Moves a learner's exam to a browser that waits for it, and signs the first browser out. */
export async function admitBrowser(input: Admission): Promise<Admitted> {
  return admit(await currentCaller(), input);
}
