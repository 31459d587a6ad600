/** Renders plain text, with code between backticks. */
import { visibleText, visibleTitle } from '#content/words/visible-text.ts';
import { hasRightToLeft } from '#contract/text/direction.ts';

/** Code runs from left to right, and does not decide the direction of its sentence. */
const withCode = (text: string) =>
  text.split('`').map((part, index) =>
    index % 2 === 1 ? (
      <code key={index} translate="no" dir={hasRightToLeft(text) ? 'ltr' : undefined}>
        {visibleText(part)}
      </code>
    ) : (
      part
    ),
  );

/** The text may quote a program. */
export const WithCode = ({ children }: { children: string }) => {
  const shown = withCode(visibleText(children));
  return hasRightToLeft(children) ? <bdi>{shown}</bdi> : shown;
};

/** A line that a kata's author wrote, in any script. It cannot reorder the words around it. */
export function AuthorText({ children }: { children: string }) {
  const shown = withCode(visibleTitle(children));
  return /^[\p{Script=Latin}\p{P}\p{ASCII}]*$/u.test(children) ? shown : <bdi>{shown}</bdi>;
}
