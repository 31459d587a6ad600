/**
 * Wraps every signed-in page with the skip link, the shortcuts and "Go to". Each page brings its own bar, because the
 * workbench has a different one.
 */
import type { ReactNode } from 'react';
import { UntilExam } from '../browser/until-exam.tsx';
import { CommandsProvider } from './commands.tsx';
import type { OpenKata, Teaching } from './destinations.ts';

interface SignedInProps {
  katas: readonly OpenKata[];
  operator: boolean;
  teaching: Teaching;
  /** The user's name, if they sit an exam. */
  examinee?: string | null;
  children: ReactNode;
}

export function SignedIn({ katas, operator, teaching, examinee = null, children }: SignedInProps) {
  return (
    <CommandsProvider katas={katas} operator={operator} teaching={teaching} examinee={examinee}>
      <a className="skip" href="#main">
        Skip to content
      </a>
      <UntilExam>{children}</UntilExam>
    </CommandsProvider>
  );
}
