/** Renders plain text, with code between backticks. The text may be an own kata's. */
import { visibleText } from '#content/words/visible-text.ts';

export const WithCode = ({ children }: { children: string }) =>
  visibleText(children)
    .split('`')
    .map((part, index) =>
      index % 2 === 1 ? (
        <code key={index} translate="no">
          {part}
        </code>
      ) : (
        part
      ),
    );
