/** One encoding of a secret that must not appear anywhere. */
export interface Needle {
  secret: string;
  form: string;
  bytes: Buffer;
}

const inner = (text: string) => text.replace(/=+$/, '');

/** Returns a text's Base64 at each of the three byte alignments, without the characters that depend on adjacent bytes. */
function base64Forms(text: string): string[] {
  return [0, 1, 2].map((shift) => {
    const whole = inner(Buffer.from(`${' '.repeat(shift)}${text}`).toString('base64'));
    return whole.slice(shift === 0 ? 0 : shift + 1, -2);
  });
}

function formsOf(text: string): [string, string][] {
  const hex = Buffer.from(text).toString('hex');
  const url = encodeURIComponent(text);
  const json = JSON.stringify(text).slice(1, -1);
  return [
    ['plain', text],
    ['hex', hex],
    ['HEX', hex.toUpperCase()],
    ...base64Forms(text).map((each): [string, string] => ['base64', each]),
    ...(url === text ? [] : ([['url', url]] as [string, string][])),
    ...(json === text ? [] : ([['json', json]] as [string, string][])),
  ];
}

/** Returns every encoding in which the secrets could have been written. Keys are searched for line by line. */
export function needlesOf(secrets: Record<string, string>): Needle[] {
  return Object.entries(secrets).flatMap(([secret, value]) =>
    value
      .split('\n')
      .filter((line) => line.length > 7 && !line.startsWith('-----'))
      .flatMap((line) => formsOf(line).map(([form, text]) => ({ secret, form, bytes: Buffer.from(text) }))),
  );
}

/** Returns the secrets found in some bytes, as `secret (form) in place`. */
export function found(needles: Needle[], location: string, bytes: Buffer): string[] {
  return needles
    .filter((needle) => bytes.includes(needle.bytes))
    .map(({ secret, form }) => `${secret} (${form}) in ${location}`);
}
