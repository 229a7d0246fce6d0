// Finds the control of a form at which a message belongs.

type Control = HTMLInputElement;

export const controlsOf = (form: HTMLFormElement | null): Control[] => [
  ...(form?.querySelectorAll<Control>('[data-field][name]') ?? []),
];

/** A control stands for any part of a path, and so also for the items of its list. The innermost, then the longest, wins. */
function controlFor(path: string, controls: Control[]): Control | undefined {
  const closeness = ({ dataset: { field = '' } }: Control): number => {
    const at = `.${path}.`.lastIndexOf(`.${field}.`);
    return at < 0 ? 0 : (at + field.length) * 1000 + field.length;
  };
  return controls.filter(closeness).sort((a, b) => closeness(b) - closeness(a))[0];
}

/** Sorts messages by the paths of a request into those by the names of controls, and those that no control can show. */
export function placeErrors<T>(
  messages: Record<string, T>,
  controls: Control[],
): { placed: Record<string, T>; rest: T[] } {
  const placed: Record<string, T> = {};
  const rest: T[] = [];
  for (const [path, text] of Object.entries(messages)) {
    const name = controlFor(path, controls)?.name;
    if (name) placed[name] ??= text;
    else rest.push(text);
  }
  return { placed, rest };
}

/** Focuses the first of the named controls, which may be a group or in a folded section. */
export function focusFirst(names: string[], controls: Control[]): void {
  const control = controls.find(({ name }) => names.includes(name));
  for (let fold = control?.closest('details'); fold; fold = fold.parentElement?.closest('details'))
    fold.open = true;
  (control?.querySelector<Control>(':enabled') ?? control)?.focus();
}
