/** A field for a join code or a link. A plain form, so that it works before the page's scripts have loaded. */
import { typedCodeLimit } from '#domain/cohort/typed-code.ts';
import { Button } from '#ui/controls/button.tsx';

export function CodeField() {
  return (
    <form action="/join">
      <label htmlFor="join-code" className="field-label">
        Join code
      </label>
      <div className="flex gap-2">
        <input
          id="join-code"
          name="code"
          className="input font-mono uppercase"
          placeholder="XXXX-XXXX"
          autoComplete="off"
          autoCapitalize="characters"
          spellCheck={false}
          maxLength={typedCodeLimit}
          required
          translate="no"
        />
        <Button type="submit" look="primary" size="big">
          Continue
        </Button>
      </div>
    </form>
  );
}
