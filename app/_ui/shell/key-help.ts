/** The shortcuts, as the `?` sheet lists them, by the part of the site in which they work. */
import { mainPages } from './destinations.ts';

export interface KeyHelp {
  keys: readonly string[];
  does: string;
}

export const everywhere: readonly KeyHelp[] = [
  { keys: ['Ctrl', 'K'], does: 'Go to a kata, concept or page' },
  { keys: ['?'], does: 'Show keyboard shortcuts' },
  ...mainPages.map(({ key, title }) => ({ keys: ['G', key], does: `Go to ${title} (press in sequence)` })),
];

export const workbench: readonly KeyHelp[] = [
  { keys: ['Ctrl', '↵'], does: 'Submit' },
  { keys: ['Ctrl', "'"], does: 'Run your code, and replay the last failure' },
  { keys: ['Alt', 'V'], does: 'Step through the failure or the run' },
  { keys: ['Shift', 'Alt', 'F'], does: 'Format your code' },
  { keys: ['Alt', 'Z'], does: 'Toggle word wrap' },
  { keys: ['Ctrl', 'M'], does: 'Toggle whether Tab indents or moves focus' },
  { keys: ['Ctrl', '1 2 3'], does: 'Focus the task, editor or verdict' },
];

export const verdict: readonly KeyHelp[] = [{ keys: ['V'], does: 'Step through the failure (outside the editor)' }];

export const solutions: readonly KeyHelp[] = [{ keys: ['[', ']'], does: 'Previous and next solution' }];

export const viewer: readonly KeyHelp[] = [
  { keys: ['←', '→'], does: 'Previous and next event' },
  { keys: ['[', ']'], does: 'Previous and next event on this node' },
  { keys: ['0 … 9'], does: 'Inspect a node at this point' },
  { keys: ['M'], does: 'Follow this message' },
  { keys: ['V'], does: 'Go to the event that breaks the rule' },
  { keys: ['Home', 'End'], does: 'First and last event' },
  { keys: ['C'], does: 'Toggle highlighting of causes' },
  { keys: ['T'], does: 'Rotate the diagram' },
  { keys: ['L'], does: 'Copy a link to this event' },
  { keys: ['N'], does: 'In a cohort: ask about this event, or comment on it' },
  { keys: ['O'], does: 'Play from here: steer your own Raft or payments code from this event' },
  { keys: ['F'], does: 'Toggle full screen' },
  { keys: ['Esc'], does: 'In an attempt: back to your code' },
];

export const reviews: readonly KeyHelp[] = [
  { keys: ['J', 'K'], does: 'Next and previous in the queue' },
  { keys: ['1', '2', '3'], does: 'Mark the line as met, partly met or missing' },
  { keys: ['N'], does: 'Add a remark to the line' },
  { keys: ['S'], does: 'Save the marks and continue' },
  { keys: ['Ctrl', 'S'], does: 'In a remark or reasons: save the text for other reviews' },
  { keys: ['/'], does: 'In a remark or reasons: insert a saved remark' },
];

export const explanations: readonly KeyHelp[] = [
  { keys: ['J', 'K'], does: 'Next and previous sentence' },
  { keys: ['Space'], does: 'Leave it out, or tick it again' },
  { keys: ['O'], does: 'Open it for a full review' },
  { keys: ['Ctrl', '↵'], does: 'Accept the ticked ones and turn the page' },
];

export const learner: readonly KeyHelp[] = [
  { keys: ['J', 'K'], does: 'Next and previous learner' },
  { keys: ['←', '→'], does: 'Previous and next submission in an attempt' },
];

export const marking: readonly KeyHelp[] = [
  { keys: ['J', 'K'], does: 'Next and previous learner' },
  { keys: ['A'], does: 'Adjust the points' },
];

export const rule: readonly KeyHelp[] = [
  { keys: ['F'], does: 'Show in class (full screen)' },
  { keys: ['←', '→'], does: 'In class: previous and next event' },
  { keys: ['Home', 'End'], does: 'In class: go to the first event or the failure' },
  { keys: ['−', '+'], does: 'In class: zoom out and in' },
  { keys: ['B'], does: 'In class: blank the screen' },
];

export const cohorts: readonly KeyHelp[] = [
  { keys: ['/'], does: 'Find a learner' },
  { keys: ['←', '↑', '↓', '→'], does: 'Move between learners' },
  { keys: ['↵'], does: 'Open the learner’s page' },
];

export const diagram: readonly KeyHelp[] = [
  { keys: ['↑', '↓'], does: 'Previous and next event' },
  { keys: ['Home', 'End'], does: 'First and last event' },
];

export const game: readonly KeyHelp[] = [
  { keys: ['↑', '↓'], does: 'Choose a message or call, or type its letter' },
  { keys: ['↵'], does: 'Let the chosen one through. Other moves show their keys on their buttons' },
  { keys: ['U'], does: 'Undo' },
  { keys: ['R'], does: 'Start over' },
  { keys: ['S'], does: 'Show the whole source' },
  { keys: ['H'], does: 'In a level: show the next hint' },
  { keys: ['→'], does: 'After a win: go to the next level' },
  { keys: ['F'], does: 'For instructors: show a level in class' },
  { keys: ['Esc'], does: 'After Play from here: back to the counterexample' },
];
