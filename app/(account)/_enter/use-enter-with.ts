/** Signs in and goes to `to`. An exam takes the home page's place, which spares a hall's site one page per learner. */
import { useWayIntoExam } from '#ui/exam/use-way-into-exam.ts';
import { signIn } from '#ui/shell/auth-client.ts';

/** Resolves to null once the browser is navigating, or else to a sentence that says why not. */
type EnterWith = (email: string, password: string, to: string) => Promise<string | null>;

export function useEnterWith(): EnterWith {
  const goIntoExam = useWayIntoExam();
  return async (email, password, to) => {
    const answer = await signIn(email, password);
    if (answer.kind === 'refused') return answer.message;
    if (answer.hasExamAhead && ['/', '/exam'].includes(to)) goIntoExam('/exam');
    // A new document, because this one may remember another user's pages.
    else window.location.assign(to);
    return null;
  };
}
