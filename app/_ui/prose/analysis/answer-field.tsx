/** A plain-text field that grows with its text. */
import type { ComponentProps } from 'react';
import './answer-field.css';

export function AnswerField(props: ComponentProps<'textarea'> & { value: string }) {
  return (
    <span className="answer-field" data-text={props.value}>
      <textarea rows={1} {...props} />
    </span>
  );
}
