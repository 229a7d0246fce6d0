// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal colours start with one
const COLOUR = /\x1b\[[\d;]{0,20}[mK]/g;
const ENTITY = /&(?:lt|gt|amp|quot|apos|nbsp|#39|#x27|#160);/g;
const ENTITIES: Record<string, string> = {
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
  '&quot;': '"',
  '&apos;': "'",
  '&#39;': "'",
  '&#x27;': "'",
};

/** Undoes what chat programs, mail, web pages and terminals do to a log line that is copied through them. */
export function asWritten(line: string): string {
  if (!/[^\t -%'-~]/.test(line)) return line;
  return line
    .replace(COLOUR, '')
    .replace(ENTITY, (entity) => ENTITIES[entity] ?? ' ')
    .replace(/\p{Cf}/gu, '')
    .replace(/\p{Zs}/gu, ' ')
    .replace(/[‘’]/g, "'")
    .replace(/[“”]/g, '"')
    .replace(/[：＜＞]/g, (wide) => wide.normalize('NFKC'));
}
