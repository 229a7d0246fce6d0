const OFFSET = /^(?:UTC|GMT)?([+-])(\d\d?)(?::?(\d\d))?$/i;

/** The tz database has fixed zones only for whole hours. These places have no daylight saving. */
const PART_HOURS: Record<string, string> = {
  'UTC-9:30': 'Pacific/Marquesas',
  'UTC+3:30': 'Asia/Tehran',
  'UTC+4:30': 'Asia/Kabul',
  'UTC+5:30': 'Asia/Kolkata',
  'UTC+5:45': 'Asia/Kathmandu',
  'UTC+6:30': 'Asia/Yangon',
  'UTC+8:45': 'Australia/Eucla',
  'UTC+9:30': 'Australia/Darwin',
};

/** Returns any spelling of a UTC offset, such as `GMT+08:00`, as `UTC+8`. */
export function offsetName(text: string): string | undefined {
  const plain = text
    .normalize('NFKC')
    .replace(/[\s()]/g, '')
    .replace(/[−–]/, '-');
  const [, sign, hours, minutes = '00'] = OFFSET.exec(plain) ?? [];
  if (!sign) return undefined;
  if (minutes !== '00') return `UTC${sign}${Number(hours)}:${minutes}`;
  return Number(hours) === 0 ? 'UTC' : `UTC${sign}${Number(hours)}`;
}

/** Returns the name by which `Intl` knows a stored zone. In the tz database, UTC+8 is `Etc/GMT-8`. */
export function intlZone(zone: string): string {
  const name = offsetName(zone);
  if (!name) return zone;
  if (name.includes(':')) return PART_HOURS[name] ?? zone;
  return name.replace('UTC-', 'Etc/GMT+').replace('UTC+', 'Etc/GMT-');
}

/** Returns a zone as Deck stores and shows it. */
export const tidyZone = (zone: string): string => offsetName(zone) ?? zone.trim();

/** Returns a browser's zone as a user would type it. */
export const typedForm = (zone: string): string =>
  zone.replace(/^Etc\/GMT([+-])/, (_, sign) => (sign === '+' ? 'UTC-' : 'UTC+'));
