'use client';
/** A labelled text field with its hint or error. */
import { Eye, EyeOff } from 'lucide-react';
import { use, useId, useState, type ComponentProps, type FormEvent, type ReactNode } from 'react';
import { isEmailAddress, plainEmail } from '#contract/account/email-address.ts';
import { fieldLengthMax } from '#contract/site/form-state.ts';
import { icon } from '../signs/icon.ts';
import { RefusedFields } from './use-form.ts';

interface FieldProps extends ComponentProps<'input'> {
  label: ReactNode;
  hint?: ReactNode;
  /** The error to show for the typed value. */
  refusal?: string;
}

export function Field({ label, hint, refusal: given, className = '', children, ...input }: FieldProps) {
  const id = useId();
  const { value, refusal = given } = use(RefusedFields)[input.name ?? ''] ?? {};
  const note = refusal ?? hint;
  return (
    <div className="field">
      <label className="field-label" htmlFor={id}>
        {label}
      </label>
      <div className="relative">
        <input
          id={id}
          className={`input ${className}`}
          aria-invalid={refusal ? true : undefined}
          aria-describedby={note ? `${id}-note` : undefined}
          maxLength={fieldLengthMax}
          {...input}
          defaultValue={value ?? input.defaultValue}
        />
        {children}
      </div>
      <p id={`${id}-note`} aria-live="polite" className={`empty:m-0! ${refusal ? 'mt-1 text-12 text-shu' : 'hint'}`}>
        {note}
      </p>
    </div>
  );
}

/** For a name or an identifier that is not the user's own. */
export const PlainField = (props: FieldProps) => (
  <Field className="read-only:text-ink-3" autoComplete="off" spellCheck={false} {...props} />
);

/**
 * An email address. The browser refuses one with an invisible mark or in angle brackets, so the field tidies it and
 * submits again.
 */
export function EmailField(props: FieldProps) {
  const tidy = (event: FormEvent<HTMLInputElement>) => {
    const input = event.currentTarget;
    const address = plainEmail(input.value);
    if (address === input.value || !isEmailAddress(address)) return;
    event.preventDefault();
    input.value = address;
    // A form ignores requestSubmit while it is validating.
    setTimeout(() => input.form?.requestSubmit());
  };
  return <Field {...props} type="email" onInvalid={tidy} />;
}

/** A password, hidden until its owner asks to see it. */
export function PasswordField(props: FieldProps) {
  const [shown, setShown] = useState(false);
  const Glyph = shown ? EyeOff : Eye;
  return (
    <Field {...props} type={shown ? 'text' : 'password'} className="pr-11" spellCheck={false} autoCapitalize="none">
      <button
        type="button"
        className="absolute inset-y-0 right-0 grid w-10 place-items-center rounded-1 text-ink-3 hover:text-ink"
        aria-label="Show password"
        aria-pressed={shown}
        onClick={() => setShown(!shown)}
      >
        <Glyph {...icon} />
      </button>
    </Field>
  );
}

const passwordHint = 'At least 12 characters. A passphrase works well.';

export const NewPasswordField = (props: FieldProps) => (
  <PasswordField name="password" autoComplete="new-password" required hint={passwordHint} {...props} />
);
