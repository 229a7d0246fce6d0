import { AppError } from '@/lib/core/errors/errors';

const pasteWhole = {
  en: 'Paste the whole file, including its first and last lines. OpenSSH, PEM, PKCS#8 and PuTTY keys work.',
  zh: '请粘贴完整的私钥文件（包括首行和末行），支持 OpenSSH、PEM、PKCS#8 和 PuTTY 格式。',
};

const CAUSES = {
  locked: {
    en: 'The private key is encrypted, and the passphrase is missing or wrong.',
    zh: '私钥已加密：缺少口令或口令错误。',
    remedy: { en: 'Enter the key’s passphrase.', zh: '请填写该私钥的口令。' },
  },
  public: {
    en: 'This is a public key. Deck needs the private key.',
    zh: '这是公钥，Deck 需要的是私钥。',
    remedy: {
      en: 'Paste the private key file. It has the same name as the public key file, without .pub. If you use PuTTY, paste the .ppk file.',
      zh: '请粘贴私钥文件的内容。私钥文件与公钥文件同名，但没有 .pub 后缀；如使用 PuTTY，请粘贴 .ppk 文件的内容。',
    },
  },
  certificate: {
    en: 'This is a certificate, not a private key.',
    zh: '这是证书，不是私钥。',
    remedy: pasteWhole,
  },
  'ssh-certificate': {
    en: 'This is an SSH certificate. Deck does not sign in with certificates.',
    zh: '这是 SSH 证书，Deck 不支持使用证书登录。',
    remedy: {
      en: 'Use a password, or a private key whose public key is in authorized_keys on the host.',
      zh: '请使用密码，或使用公钥已加入主机 authorized_keys 的私钥。',
    },
  },
  damaged: {
    en: 'The private key is incomplete or damaged.',
    zh: '私钥不完整或已损坏。',
    remedy: pasteWhole,
  },
  algorithm: {
    en: 'Deck does not support this key’s algorithm.',
    zh: 'Deck 不支持该私钥的算法。',
    remedy: {
      en: 'Use an RSA, Ed25519 or ECDSA (NIST curve) key that needs no hardware token.',
      zh: '请使用不依赖硬件令牌的 RSA、Ed25519 或 ECDSA（NIST 曲线）私钥。',
    },
  },
  'ssh.com': {
    en: 'This private key is in the ssh.com format, which Deck does not read.',
    zh: '该私钥为 ssh.com 格式，Deck 无法读取。',
    remedy: {
      en: 'Export the key in OpenSSH format from your SSH client, or convert the key with ssh-keygen -i -f FILE.',
      zh: '请在 SSH 客户端中将其导出为 OpenSSH 格式，或用 ssh-keygen -i -f 文件名 转换。',
    },
  },
  costly: {
    en: 'This PuTTY key takes too much memory or time to decrypt.',
    zh: '解密该 PuTTY 私钥所需的内存或时间过多。',
    remedy: {
      en: 'In PuTTYgen, choose Conversions → Export OpenSSH key, then paste the exported file here.',
      zh: '请在 PuTTYgen 中选择 Conversions → Export OpenSSH key，然后粘贴导出的文件。',
    },
  },
  rounds: {
    en: 'This key takes too long to decrypt.',
    zh: '解密该私钥耗时过长。',
    remedy: {
      en: 'Save a copy with fewer rounds: ssh-keygen -p -a 16 -f FILE',
      zh: '请用较少的轮数另存一份：ssh-keygen -p -a 16 -f 文件名',
    },
  },
  unknown: { en: 'This is not a private key.', zh: '这不是私钥。', remedy: pasteWhole },
};

/** Returns CREDENTIAL-KEY for a cause. */
export const keyError = (cause: keyof typeof CAUSES): AppError =>
  new AppError('CREDENTIAL-KEY', CAUSES[cause]);
