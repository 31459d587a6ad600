/** Signs in and goes to `to` with a full page load, because the previous page was rendered for a visitor. */
import { signIn } from '#ui/shell/auth-client.ts';

/** Returns null once the browser is navigating, or else a sentence that says why not. */
export async function enterWith(email: string, password: string, to: string): Promise<string | null> {
  const answer = await signIn(email, password);
  if (answer.kind === 'refused') return answer.message;
  window.location.assign(to);
  return null;
}
