'use client';
/** The account's menu during an exam. Settings are closed then, so it has the theme. Outside an exam it shows nothing. */
import { LogOut } from 'lucide-react';
import { useContext, useState } from 'react';
import { idle, type FormState } from '#contract/site/form-state.ts';
import { Question } from '../controls/ask-first.tsx';
import { panelItem } from '../controls/disclosure.tsx';
import { icon } from '../signs/icon.ts';
import { ThemeChoice } from '../theme/theme-choice.tsx';
import { readTheme, type Theme } from '../theme/theme.ts';
import { signOut, unreachable } from './auth-client.ts';
import { AvatarMenu } from './avatar-menu.tsx';
import { Examinee } from './examinee.ts';

const leave = (): Promise<FormState> =>
  signOut().then(
    () => idle,
    () => ({ kind: 'refused', message: unreachable, values: {} }),
  );

export function ExamMenu() {
  const name = useContext(Examinee);
  const [theme, setTheme] = useState<Theme | null>(null);
  const [asking, setAsking] = useState(false);
  if (name === null) return null;
  return (
    <>
      <AvatarMenu name={name} onOpen={() => setTheme(readTheme(document.documentElement.dataset.theme))}>
        <div className="mb-1 grid gap-2 border-b border-line px-2 pb-2">
          <bdi className="truncate font-medium">{name}</bdi>
          {theme && <ThemeChoice current={theme} />}
        </div>
        <button type="button" className={panelItem} onClick={() => setAsking(true)}>
          <LogOut {...icon} /> Sign out
        </button>
      </AvatarMenu>
      {asking && (
        <Question
          question="Sign out during the exam?"
          yes="Sign out"
          no="Keep working"
          action={leave}
          fields={{}}
          onClose={() => setAsking(false)}
        >
          <p>
            Your saved work stays, and the clock keeps running. To come back, you’ll need an instructor to admit you.
          </p>
        </Question>
      )}
    </>
  );
}
