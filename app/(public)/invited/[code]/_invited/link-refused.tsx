/** Explains why a link is not valid, and what to do next. */
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';

export function LinkRefused({ message, signedIn }: { message: string; signedIn: boolean }) {
  return (
    <div className="mx-auto max-w-[30rem]">
      <h1>Invitation</h1>
      <p className="note mt-4 mb-4" role="alert">
        {message}
      </p>
      <Link href={signedIn ? '/' : '/sign-in'} className={buttonClass()}>
        {signedIn ? 'Go to katas' : 'Sign in'}
      </Link>
    </div>
  );
}
