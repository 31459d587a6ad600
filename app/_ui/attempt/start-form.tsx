'use client';
/**
 * The button that starts an attempt. It is a form so that the browser can post it before the page's scripts have
 * loaded. After that, `onStart` handles it.
 */
import type { ReactNode } from 'react';
import type { Mode } from '../../../contract/attempt.ts';
import { Button, type ButtonLook } from '../button.tsx';

/** How the form reaches the server without scripts. */
export interface StartPost {
  action(data: FormData): void;
  /** Hidden fields that name the attempt's subject, such as the kata. */
  fields: Readonly<Record<string, string>>;
}

interface StartFormProps extends Pick<ButtonLook, 'look'> {
  mode: Mode;
  post: StartPost;
  disabled: boolean;
  onStart(): void;
  children: ReactNode;
}

export function StartForm({ mode, post, look, disabled, onStart, children }: StartFormProps) {
  return (
    <form
      action={post.action}
      onSubmit={(event) => {
        event.preventDefault();
        onStart();
      }}
    >
      <Fields fields={{ ...post.fields, mode }} />
      <Button type="submit" look={look} disabled={disabled}>
        {children}
      </Button>
    </form>
  );
}

export const Fields = ({ fields }: { fields: Readonly<Record<string, string>> }) =>
  Object.entries(fields).map(([name, value]) => <input key={name} type="hidden" name={name} value={value} />);
