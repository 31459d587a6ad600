/**
 * Props for lucide icons: `<Check {...icon} />`, or `smallIcon` beside captions. Screen readers skip icons, because a
 * word is always next to them.
 */
export const icon = { size: 16, strokeWidth: 1.75, 'aria-hidden': true, className: 'flex-none' } as const;
export const smallIcon = { ...icon, size: 14 } as const;
