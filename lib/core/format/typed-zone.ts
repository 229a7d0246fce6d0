import type { Text } from '@/lib/core/text';
import { offsetName } from './offset-zone';
import { isZone, zoned } from './zones';

/** What people may mean by a name that Deck does not accept. */
const MEANINGS: [RegExp, string[]][] = [
  [/^CST([+-]0?8.*)$|beijing|peking|china|^BJT$|^CTT$|北京|中国|上海|东[八8]区/i, ['Asia/Shanghai']],
  [/^CST$/i, ['Asia/Shanghai', 'America/Chicago']],
  [/^HKT|香港/i, ['Asia/Hong_Kong']],
  [/^SGT/i, ['Asia/Singapore']],
  [/^JST/i, ['Asia/Tokyo']],
  [/^KST/i, ['Asia/Seoul']],
  [/^IST$/i, ['Asia/Kolkata', 'Asia/Jerusalem', 'Europe/Dublin']],
  [/^BST$/i, ['Europe/London', 'Asia/Dhaka']],
  [/^(CES?T|MET)$/i, ['Europe/Berlin', 'Europe/Paris']],
  [/^E[SD]?T$|^eastern/i, ['America/New_York']],
  [/^CD?T$|^central (standard )?time/i, ['America/Chicago']],
  [/^M[SD]?T$/i, ['America/Denver', 'America/Phoenix']],
  [/^P[SD]?T$|^pacific (standard )?time/i, ['America/Los_Angeles']],
  [/^AE[SD]?T$/i, ['Australia/Sydney', 'Australia/Brisbane']],
];

/** `Intl` gives many abbreviations a meaning of its own: CST is Chicago, and BST is Dhaka. */
const isAbbreviation = (name: string): boolean => /^[A-Z]{1,3}T$/i.test(name) && !/^(GMT|UCT)$/i.test(name);

function suggestionsFor(name: string): string[] {
  const known = MEANINGS.find(([pattern]) => pattern.test(name));
  if (known) return known[1];
  const cityOf = (zone: string) => zone.replace(/^.*\/|[\s_]/g, '').toLowerCase();
  return Intl.supportedValuesOf('timeZone').filter((zone) => cityOf(zone) === cityOf(name));
}

function adviceFor(name: string): Text {
  const zones = suggestionsFor(name);
  if (zones.length > 0) return { en: `Use ${zones.join(' or ')}.`, zh: `请使用 ${zones.join(' 或 ')}。` };
  return {
    en: 'Enter a time zone such as Asia/Shanghai or UTC+8.',
    zh: '请输入时区，如 Asia/Shanghai 或 UTC+8。',
  };
}

/** Returns why a typed time zone cannot be saved, and what to enter instead. */
export function zoneProblem(typed: string): Text | undefined {
  const name = typed.trim();
  const hours = /^Etc\/GMT[+-]([1-9]\d?)$/i.exec(name)?.[1];
  if (hours)
    return {
      en: `In ${name}, the sign is the opposite of the usual one. Use UTC+${hours} for east of Greenwich, or UTC-${hours} for west.`,
      zh: `${name} 的正负号与通常的写法相反。东 ${hours} 区请使用 UTC+${hours}，西 ${hours} 区请使用 UTC-${hours}。`,
    };
  if (isAbbreviation(name)) {
    const { en, zh } = adviceFor(name);
    return {
      en: `${name} is an abbreviation, which can mean different times. ${en}`,
      zh: `${name} 是缩写，含义不唯一。${zh}`,
    };
  }
  return name && isZone(offsetName(name) ?? name) ? undefined : adviceFor(name);
}

/** Returns a warning for a zone that an older version stored and that may not mean what its user intended. */
export function storedZoneWarning(zone: string, now: number): Text | undefined {
  const problem = zoneProblem(zone);
  if (!problem || !isZone(zone)) return problem;
  const offset = `UTC${zoned(now, zone).slice(-6)}`;
  return {
    en: `Deck currently reads ${zone} as ${offset}. ${problem.en}`,
    zh: `Deck 目前将 ${zone} 视为 ${offset}。${problem.zh}`,
  };
}
