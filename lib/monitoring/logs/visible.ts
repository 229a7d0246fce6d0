const hex = (byte: number) => `\\x${byte.toString(16).toUpperCase().padStart(2, '0')}`;

// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what must not reach a screen
const CONTROL = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f]/g;
/** These characters can disguise the real content of a line. */
const INVISIBLE = /[\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff]/g;

/** Returns the text with control and text-direction characters escaped. Tabs and newlines are kept. */
export function visible(text: string): string {
  return text
    .replace(CONTROL, (found) => hex(found.charCodeAt(0)))
    .replace(INVISIBLE, (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
