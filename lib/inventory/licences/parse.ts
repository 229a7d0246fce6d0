import { decodeText } from '@/lib/core/encoding/decode';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { Text } from '@/lib/core/text';

const MAX_BYTES = 64 * 1024;
const SIGNATURE_BYTES = 256;

/** The first line of a licence file. A limit of zero or less means no limit. */
export interface Licence {
  client: string;
  /** `YYYY-MM-DD`, the last day. */
  expiration: string;
  maxMemoryPerNodeGb: number;
  maxCoresPerNode: number;
  maxNodes: number;
  /** null if the file omits it. */
  bindCpu: boolean | null;
  /** DolphinDB's module code: -1 for none, null if the file omits it. */
  modules: number | null;
  /** Highest server version covered; empty = no limit. */
  version: string;
  /** Of the file's bytes, in hex. */
  sha256: string;
  /** Inferred from the client name and the limits; a running server knows for sure. */
  kind: 'community' | 'enterprise';
}

const original: Text = {
  en: 'Upload the original dolphindb.lic from DolphinDB. Transfer it in binary mode and do not save it from an editor.',
  zh: '请上传官方提供的原始 dolphindb.lic 文件（二进制方式传输，勿用编辑器打开另存）。',
};

function refuse(code: string, text: Text, seen?: string): AppError {
  return new AppError(code, { ...text, seen, remedy: original });
}

function textOf(bytes: Uint8Array): string {
  if (bytes.length > MAX_BYTES) {
    throw refuse(
      'LICENCE-TOO-LARGE',
      { en: 'The file is too large to be a licence.', zh: '文件过大，不是授权许可文件。' },
      `${bytes.length} bytes`,
    );
  }
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what tells a binary file.
  if (/[\0-\x08\x0E-\x1F]/.test(Buffer.from(bytes).toString('latin1'))) {
    throw refuse('LICENCE-BINARY', {
      en: 'This is a binary file, or a licence that an editor saved as UTF-16.',
      zh: '这是二进制文件，或被编辑器另存为 UTF-16 的授权许可。',
    });
  }
  const { text } = decodeText(bytes, 'dolphindb.lic');
  if (!text.trim())
    throw refuse('LICENCE-EMPTY', { en: 'The licence file is empty.', zh: '授权许可文件为空。' });
  if (/^\s*<(!doctype|html|\?xml|head|body)\b/i.test(text)) {
    throw refuse('LICENCE-HTML', {
      en: 'This is a web page, not a licence. The download may have returned a sign-in form.',
      zh: '这是网页，不是授权许可文件。下载到的可能是登录页面。',
    });
  }
  return text;
}

function isoDate(field: string): string | undefined {
  const found = /^(\d{4})[.-](\d{2})[.-](\d{2})$/.exec(field);
  if (!found) return undefined;
  const iso = `${found[1]}-${found[2]}-${found[3]}`;
  const at = new Date(`${iso}T00:00:00Z`);
  return !Number.isNaN(at.getTime()) && at.toISOString().startsWith(iso) ? iso : undefined;
}

function limit(field: string | undefined): number | undefined {
  return field !== undefined && /^-?\d{1,9}(\.\d{1,3})?$/.test(field) ? Number(field) : undefined;
}

/** The client name may contain commas, so the fields after it are counted from the end of a full line. */
function split(line: string): { head: string[]; client: string; tail: string[] } {
  const fields = line.split(',').map((field) => field.trim());
  const tailLength = fields.length >= 9 ? 4 : Math.max(0, fields.length - 5);
  const cut = fields.length - tailLength;
  return { head: fields.slice(0, 4), client: fields.slice(4, cut).join(','), tail: fields.slice(cut) };
}

function checkSignature(lines: string[]): void {
  const body = lines.join('').replaceAll(/\s/g, '');
  if (!/^[A-Za-z0-9+/]*={0,2}$/.test(body)) {
    throw refuse('LICENCE-NOT-A-LICENCE', {
      en: 'The signature of the licence is damaged.',
      zh: '授权许可的签名已损坏。',
    });
  }
  const bytes = Buffer.from(body, 'base64').length;
  if (bytes >= SIGNATURE_BYTES && body.length % 4 === 0) return;
  throw refuse(
    'LICENCE-TRUNCATED',
    {
      en: 'The licence file is truncated: its signature is incomplete.',
      zh: '授权许可文件不完整：签名缺失或被截断。',
    },
    `${bytes} of ${SIGNATURE_BYTES} bytes`,
  );
}

function kindOf(client: string, memory: number, cores: number, nodes: number): Licence['kind'] {
  const small = memory > 0 && memory <= 8 && cores > 0 && cores <= 2 && nodes > 0 && nodes <= 3;
  return /^trial users$/i.test(client) || small ? 'community' : 'enterprise';
}

/** Parses a licence file, even an expired one. Throws LICENCE-… if it is malformed. */
export function parseLicence(bytes: Uint8Array): Licence {
  const [line = '', ...rest] = textOf(bytes)
    .trim()
    .split(/\r\n|\r|\n/);
  const { head, client, tail } = split(line);
  const expiration = isoDate(head[0] ?? '');
  if (!expiration) {
    throw refuse('LICENCE-NOT-A-LICENCE', {
      en: 'This is not a DolphinDB licence: it does not begin with an expiry date.',
      zh: '这不是 DolphinDB 授权许可：文件开头没有到期日期。',
    });
  }
  const memory = limit(head[1]);
  const cores = limit(head[2]);
  const nodes = limit(head[3]);
  if (memory === undefined || cores === undefined || nodes === undefined || !client) {
    throw refuse(
      'LICENCE-FIELDS',
      {
        en: 'The first line of the licence does not have the expected fields: expiry date, memory, cores, nodes and customer name.',
        zh: '授权许可首行缺少应有的字段：到期日、内存、核数、节点数、客户名。',
      },
      `${line.split(',').length} fields`,
    );
  }
  checkSignature(rest);
  return {
    client,
    expiration,
    maxMemoryPerNodeGb: memory,
    maxCoresPerNode: cores,
    maxNodes: nodes,
    bindCpu: tail[0] === '1' ? true : tail[0] === '0' ? false : null,
    modules: limit(tail[1]) ?? null,
    version: tail[2] ?? '',
    sha256: sha256(bytes),
    kind: kindOf(client, memory, cores, nodes),
  };
}
