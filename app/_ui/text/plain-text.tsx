/**
 * Shows a short text that one person wrote for another, and treats it as hostile. It keeps line breaks and sets code in
 * backticks as code. It makes no links, and shows characters that would reorder or hide text.
 */
import { visibleText } from '#content/words/visible-text.ts';

/** Captures the lines between two fences. The first may name a language. It tries a run of line breaks only once. */
const fenced = /(?:^|(?<!\n)\n+)```[\w+-]*\n([^]*?)\n```(?:\n+|$)/;
/** Captures code within a line. A lone backtick stays as it is. */
const quoted = /`([^`\n]+)`/;
/** Each pair becomes an element, and a page may show many texts. */
const backticksMax = 100;

export function PlainText({ text }: { text: string }) {
  if (text.split('`').length - 1 > backticksMax)
    return (
      <div className="plain-text">
        <p dir="auto">{visibleText(text)}</p>
      </div>
    );
  return (
    <div className="plain-text">
      {visibleText(text)
        .split(fenced)
        .map((part, index) =>
          index % 2 === 1 ? (
            <pre key={index} dir="ltr" translate="no">
              {part}
            </pre>
          ) : (
            part !== '' && <Paragraph key={index} text={part} />
          ),
        )}
    </div>
  );
}

const Paragraph = ({ text }: { text: string }) => (
  <p dir="auto">
    {text.split(quoted).map((part, index) =>
      index % 2 === 1 ? (
        <code key={index} dir="ltr" translate="no">
          {part}
        </code>
      ) : (
        part
      ),
    )}
  </p>
);
