/** One of a node's own fields, and its entries. A change shows by more than colour: a sign, or the value struck out. */
import type { ReactNode } from 'react';
import type { Compared } from '#ui/execution/variables/compare.ts';
import type { Path } from '#ui/execution/variables/values.ts';

export interface Choosing {
  /** The id of the value that is the tab stop. */
  stop: string | undefined;
  onFocus(id: string): void;
  /** `latest` is the latest event of the value's node. Default: the current one. */
  onChoose(path: Path, latest?: number): void;
}

export const idOf = (path: Path): string => JSON.stringify(path);

interface ValueProps {
  value: Compared;
  choosing: Choosing;
}

export const OwnField = (props: ValueProps) => (
  <div className="own-field" translate="no">
    <Value {...props} />
  </div>
);

/** A collection's button holds its name, and its entries follow. Any other button holds the whole value. */
function Value({ value, choosing }: ValueProps) {
  const { path, label, change, was, content } = value;
  const id = idOf(path);
  const button = (
    <button
      type="button"
      className="own-value"
      data-change={change}
      tabIndex={id === choosing.stop ? 0 : -1}
      onFocus={() => choosing.onFocus(id)}
      onClick={() => choosing.onChoose(path)}
    >
      {label !== '' && <bdi className="own-label">{label}</bdi>}{' '}
      <span className="own-content">
        {signs[change] && <span aria-hidden="true">{signs[change]} </span>}
        {was !== undefined && (
          <>
            <Spoken>was </Spoken>
            <del>
              <bdi>{was}</bdi>
            </del>
            <span aria-hidden="true"> → </span>
            <Spoken>, now </Spoken>
          </>
        )}
        <Content {...value} />
        {spoken[change] && <Spoken>, {spoken[change]}</Spoken>}
      </span>
    </button>
  );
  if (content.kind !== 'entries') return button;
  return (
    <span className="own-group">
      {button}
      {content.entries.map((entry) => (
        <Value key={entry.path.at(-1)} value={entry} choosing={choosing} />
      ))}
      {content.more > 0 && <Remark>and {content.more} more, too many to show</Remark>}
    </span>
  );
}

type ByChange = Partial<Record<Compared['change'], string>>;
const signs: ByChange = { added: '+', removed: '−' };
const spoken: ByChange = { added: 'added', removed: 'removed', within: 'changed' };

function Content({ label, change, content }: Compared) {
  switch (content.kind) {
    case 'text': {
      const text = <bdi>{content.text}</bdi>;
      return change === 'removed' ? <del>{text}</del> : text;
    }
    case 'entries':
      return (
        <bdi className="own-type">
          {content.entries.length + content.more === 0 && 'empty '}
          {content.type}
        </bdi>
      );
    case 'unreadable':
      return <Remark>{content.why === 'hidden' && label.startsWith('#') ? isPrivate : reasons[content.why]}</Remark>;
  }
}

const isPrivate = 'private: remove the # to see it';
const reasons = {
  hidden: 'hidden from the judge',
  code: 'not read: a getter or other code would run',
  large: 'too large to show',
};

const Remark = ({ children }: { children: ReactNode }) => (
  <span className="own-remark" translate="yes">
    {children}
  </span>
);

export const Spoken = ({ children }: { children: ReactNode }) => (
  <span className="sr-only" translate="yes">
    {children}
  </span>
);
