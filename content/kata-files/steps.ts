/** Reads a steps.md, which tells a learner in practice what to write next. Pure. */

export interface LessonStep {
  /** Code is in backticks. */
  title: string;
  /** The id of its stage. */
  stage: string;
  /** The hint that helps with it, counted from 1. */
  hint: number | null;
  /** Markdown. */
  text: string;
}

export interface WrittenStep extends Pick<LessonStep, 'title' | 'text'> {
  /** From the comment below its heading: `<!-- stage: calm; hint: 2 -->`. */
  settings: ReadonlyMap<string, string>;
}

/** One step per `## ` heading. */
export const writtenSteps = (markdown: string): WrittenStep[] =>
  markdown
    .split(/^## /m)
    .slice(1)
    .map((section) => {
      const [title = '', ...lines] = section.split('\n');
      return { title: title.trim(), ...withSettings(lines.join('\n')) };
    });

/** Splits off the comment with which a text begins. */
export function withSettings(markdown: string): Omit<WrittenStep, 'title'> {
  const whole = markdown.trim();
  const end = whole.startsWith('<!--') ? whole.indexOf('-->') : -1;
  if (end === -1) return { settings: new Map(), text: whole };
  const pairs = whole
    .slice('<!--'.length, end)
    .split(';')
    .filter((pair) => pair.trim() !== '')
    .map((pair): [string, string] => {
      const [name = '', ...value] = pair.split(':');
      return [name.trim(), value.join(':').trim()];
    });
  return { settings: new Map(pairs), text: whole.slice(end + '-->'.length).trim() };
}

/** A step's own text follows that of its family's step with the same title, if there is one. */
export const lessonSteps = (own: readonly WrittenStep[], family: readonly WrittenStep[] = []): LessonStep[] =>
  own.map(({ title, text, settings }) => {
    const shared = family.find((step) => step.title === title);
    const settingOf = (name: string): string | undefined => settings.get(name) ?? shared?.settings.get(name);
    return {
      title,
      stage: settingOf('stage') ?? '',
      hint: Number(settingOf('hint')) || null,
      text: [shared?.text, text].filter(Boolean).join('\n\n'),
    };
  });
