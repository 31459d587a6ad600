/** Chooses two versions to compare. It is a plain form, so each comparison has its own URL. */
import Form from 'next/form';
import { Button } from '../controls/button.tsx';
import { Select } from '../controls/select.tsx';
import './compare.css';

export interface Choice {
  /** As it appears in the URL. */
  id: string;
  name: string;
  /** Its heading in the list. Choices of one group are adjacent. */
  group?: string;
}

interface CompareFormProps {
  action: string;
  /** Oldest first. */
  choices: readonly Choice[];
  left?: string;
  right?: string;
  /** Another parameter for the URL to keep. */
  part?: string;
  /** For a caller that can also change the choice. */
  onChange?(side: 'left' | 'right', id: string): void;
}

export function CompareForm({ action, choices, left, right, part, onChange }: CompareFormProps) {
  const chosen = (side: 'left' | 'right', id: string | undefined) =>
    onChange ? { value: id ?? '', onChoose: (next: string) => onChange(side, next) } : { defaultValue: id };
  return (
    <Form action={action} className="compare-form">
      <Pick label="Compare" name="left" choices={choices} {...chosen('left', left)} />
      <Pick label="with" name="right" choices={choices} {...chosen('right', right)} />
      {part && <input type="hidden" name="part" value={part} />}
      <Button type="submit" data-compare>
        Compare
      </Button>
    </Form>
  );
}

interface PickProps {
  label: string;
  name: string;
  choices: readonly Choice[];
  value?: string;
  defaultValue?: string;
  onChoose?(id: string): void;
}

const Pick = ({ label, choices, ...select }: PickProps) => (
  <label className="compare-pick">
    <span>{label}</span>
    <Select box="min-w-0" {...select}>
      {groupsOf(choices).map(([group, members]) =>
        group === undefined ? (
          members.map(option)
        ) : (
          <optgroup key={group} label={group}>
            {members.map(option)}
          </optgroup>
        ),
      )}
    </Select>
  </label>
);

const option = ({ id, name }: Choice) => (
  <option key={id} value={id}>
    {name}
  </option>
);

const groupsOf = (choices: readonly Choice[]) => [...Map.groupBy(choices, ({ group }) => group)];
