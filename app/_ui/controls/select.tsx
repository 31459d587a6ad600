/** Native selects in the site's look. */
import { ChevronDown } from 'lucide-react';
import type { ComponentProps } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { smallIcon } from '../signs/icon.ts';

interface SelectProps extends ComponentProps<'select'> {
  /** The classes of the box around it, which otherwise fills its column. */
  box?: string;
  /** Without it there is no handler, so that the server can render a plain form. */
  onChoose?: (value: string) => void;
}

export const Select = ({ box = 'w-full', onChoose, ...select }: SelectProps) => (
  <span className={`select ${box}`}>
    <select
      className="w-full min-w-0 truncate"
      onChange={onChoose && (({ target }) => onChoose(target.value))}
      {...select}
    />
    <ChevronDown {...smallIcon} />
  </span>
);

/** Shows nothing in a cohort without sections. */
export const SectionSelect = ({ sections, ...select }: SelectProps & { sections: readonly string[] }) =>
  sections.length > 0 && (
    <Select aria-label="Section" {...select}>
      <option value="">All sections</option>
      {sections.map((section) => (
        <option key={section} value={section}>
          {visibleText(section)}
        </option>
      ))}
    </Select>
  );
