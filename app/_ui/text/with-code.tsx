/** Renders plain text, with code between backticks. */
import { visibleText, visibleTitle } from '#content/words/visible-text.ts';

const withCode = (text: string) =>
  text.split('`').map((part, index) =>
    index % 2 === 1 ? (
      <code key={index} translate="no">
        {visibleText(part)}
      </code>
    ) : (
      part
    ),
  );

/** The text may quote a program. */
export const WithCode = ({ children }: { children: string }) => withCode(visibleText(children));

/** A line that a kata's author wrote, in any script. It cannot reorder the words around it. */
export function AuthorText({ children }: { children: string }) {
  const shown = withCode(visibleTitle(children));
  return /^[\p{Script=Latin}\p{P}\p{ASCII}]*$/u.test(children) ? shown : <bdi>{shown}</bdi>;
}
