import { createPrivateKey } from 'node:crypto';
import ssh2 from 'ssh2';
import sshpk from 'sshpk';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { singleton } from '@/lib/core/singleton';
import { keyError } from './private-key-errors';
import { decryptPuttyKey } from './private-key-putty';
import { decryptKey } from './private-key-worker';

/** A private key in a form that ssh2 reads, and the passphrase if it still needs one. */
export interface UsableKey {
  privateKey: string;
  passphrase: string | undefined;
}

const PEM = /-----BEGIN ([A-Z0-9 ]*PRIVATE KEY)-----([\s\S]*?)-----END \1-----/;
const PUBLIC = /-{4,5} ?BEGIN [A-Z0-9 ]*PUBLIC KEY|(^|\s)(ssh|ecdsa|sk)-[\w@.-]+\s+AAAA/;

/** Rebuilds a PEM block whose lines were indented, joined or given other line endings. */
function tidyPem(label: string, body: string): string {
  const header = /(Proc-Type|DEK-Info): *\S+/g;
  const headers = body.match(header) ?? [];
  const base64 = body.replace(header, '').replace(/\\[rn]|[\s>]/g, '');
  const lines = [...headers, ...(headers.length > 0 ? [''] : []), ...(base64.match(/.{1,64}/g) ?? [])];
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`;
}

function fromPkcs8(pem: string, isEncrypted: boolean, passphrase: string | undefined): string {
  if (isEncrypted && !passphrase) throw keyError('locked');
  let key: ReturnType<typeof createPrivateKey>;
  try {
    key = createPrivateKey({ key: pem, ...(passphrase && { passphrase }) });
  } catch {
    throw keyError(isEncrypted ? 'locked' : 'damaged');
  }
  if (!['rsa', 'ec', 'ed25519', 'dsa'].includes(key.asymmetricKeyType ?? '')) throw keyError('algorithm');
  const curve = key.asymmetricKeyDetails?.namedCurve;
  if (curve && !['prime256v1', 'secp384r1', 'secp521r1'].includes(curve)) throw keyError('algorithm');
  return sshpk.parsePrivateKey(key.export({ type: 'pkcs8', format: 'pem' }), 'pkcs8').toString('openssh');
}

async function convert(text: string, passphrase: string | undefined): Promise<UsableKey> {
  if (text.includes('PuTTY-User-Key-File-')) {
    const plain = await decryptPuttyKey(text, passphrase);
    return { privateKey: sshpk.parsePrivateKey(plain, 'auto').toString('openssh'), passphrase: undefined };
  }
  const [, label, body = ''] = PEM.exec(text) ?? [];
  if (label === 'PRIVATE KEY' || label === 'ENCRYPTED PRIVATE KEY')
    return {
      privateKey: fromPkcs8(tidyPem(label, body), label !== 'PRIVATE KEY', passphrase),
      passphrase: undefined,
    };
  if (label) return { privateKey: tidyPem(label, body), passphrase };
  if (text.includes('BEGIN SSH2 ENCRYPTED PRIVATE KEY')) throw keyError('ssh.com');
  if (/(BEGIN|END) [A-Z ]*PRIVATE KEY/.test(text)) throw keyError('damaged');
  if (text.includes('-cert-v01@openssh.com')) throw keyError('ssh-certificate');
  if (PUBLIC.test(text)) throw keyError('public');
  throw keyError(text.includes('BEGIN CERTIFICATE') ? 'certificate' : 'unknown');
}

function unreadable(text: string, { message }: Error): AppError {
  if (/passphrase|encrypted/i.test(message) || text.includes('DEK-Info')) return keyError('locked');
  return keyError(/unsupported.*key type/i.test(message) ? 'algorithm' : 'damaged');
}

async function unlock(text: string, passphrase: string): Promise<string> {
  const pem = await decryptKey(text, passphrase);
  if (typeof pem !== 'string') throw unreadable(text, pem);
  return (await convert(pem, undefined)).privateKey;
}

const MAX_UNLOCKED = 1000;

/** Returns a usable key without its passphrase. That is slow by design, so the result stays in memory. Throws CREDENTIAL-KEY. */
export function unlockedKey(text: string, passphrase: string | undefined): Promise<string> {
  if (!passphrase) return Promise.resolve(text);
  const known = singleton('unlocked-keys', () => new Map<string, Promise<string>>());
  const id = sha256(JSON.stringify([text, passphrase]));
  const key = known.get(id) ?? unlock(text, passphrase);
  if (known.size >= MAX_UNLOCKED) known.clear();
  known.set(id, key);
  key.catch(() => known.delete(id));
  return key;
}

/** Returns a hash that is the same for every conversion of a key. Throws CREDENTIAL-KEY. */
export async function keyDigest(text: string, passphrase: string | undefined): Promise<string> {
  const parsed = ssh2.utils.parseKey(await unlockedKey(text, passphrase));
  if (parsed instanceof Error) throw unreadable(text, parsed);
  return sha256(parsed.getPrivatePEM());
}

/**
 * Returns a pasted OpenSSH, PEM, PKCS#8 or PuTTY key in a form that ssh2 reads. PKCS#8 and PuTTY keys come back decrypted.
 * Throws CREDENTIAL-KEY, which names the cause and repeats nothing of the key.
 */
export async function usableKey(text: string, passphrase: string | undefined): Promise<UsableKey> {
  const usable = await convert(text.replace(/[\u200b-\u200f\ufeff]/g, ''), passphrase).catch(
    (error: unknown) => {
      throw isAppError(error) ? error : keyError('damaged');
    },
  );
  await keyDigest(usable.privateKey, usable.passphrase);
  return usable;
}
