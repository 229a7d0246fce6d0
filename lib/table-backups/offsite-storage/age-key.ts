/* An age identity is 32 bytes in Bech32: https://c2sp.org/age and BIP 173. The browser generates it, so this file uses no Node.js API. */

const PREFIX = 'age-secret-key-';
const ALPHABET = 'qpzry9x8gf2tvdw0s3jn54khce6mua7l';
const GENERATOR = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];

function checksumOf(words: number[]): number[] {
  const codes = [...PREFIX].map((letter) => letter.charCodeAt(0));
  const prefix = [...codes.map((code) => code >> 5), 0, ...codes.map((code) => code & 31)];
  let sum = 1;
  for (const word of [...prefix, ...words, 0, 0, 0, 0, 0, 0]) {
    const top = sum >> 25;
    sum = GENERATOR.reduce(
      (all, each, bit) => ((top >> bit) & 1 ? all ^ each : all),
      ((sum & 0x1ffffff) << 5) ^ word,
    );
  }
  return [25, 20, 15, 10, 5, 0].map((shift) => ((sum ^ 1) >> shift) & 31);
}

/** Cuts numbers of `from` bits into numbers of `to` bits, and pads the last one with zeros. */
function regroup(values: number[], from: number, to: number): number[] {
  const bits = values.map((value) => value.toString(2).padStart(from, '0')).join('');
  return (bits.match(new RegExp(`.{1,${to}}`, 'g')) ?? []).map((group) =>
    Number.parseInt(group.padEnd(to, '0'), 2),
  );
}

export function formatAgeKey(secret: Uint8Array): string {
  const words = regroup([...secret], 8, 5);
  return `${PREFIX}1${[...words, ...checksumOf(words)].map((word) => ALPHABET[word]).join('')}`.toUpperCase();
}

export const newAgeKey = (): string => formatAgeKey(crypto.getRandomValues(new Uint8Array(32)));

/** Returns the secret of the key in `text`, which may be a whole file from `age-keygen`. Undefined if there is none or it is mistyped. */
export function parseAgeKey(text: string): Uint8Array | undefined {
  const [key, data] = /age-secret-key-1([a-z0-9]{52})[a-z0-9]*/.exec(text.toLowerCase()) ?? [];
  if (!key || !data) return undefined;
  const words = [...data].map((letter) => Math.max(ALPHABET.indexOf(letter), 0));
  const secret = Uint8Array.from(regroup(words, 5, 8).slice(0, 32));
  return formatAgeKey(secret) === key.toUpperCase() ? secret : undefined;
}
