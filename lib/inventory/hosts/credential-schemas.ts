import { z } from 'zod';
import { expecting, saying } from '@/lib/core/input/rule';
import { DisplayName } from '@/lib/core/names/display-name';
import { LOGIN_NAME, PLAIN_USER } from '@/lib/core/names/user-names';

/** The user that Deck switches to. It reaches sudo and runuser unquoted. */
export const UnixUser = z.string().regex(
  PLAIN_USER,
  expecting(
    {
      en: 'a local Linux user name, without @ or a leading digit',
      zh: '本地 Linux 用户名（不含 @，不以数字开头）',
    },
    'dolphindb',
  ),
);

export const SshLogin = z
  .string()
  .regex(
    LOGIN_NAME,
    expecting(
      { en: 'the SSH user name, without spaces', zh: 'SSH 用户名（不含空格）' },
      'zhang.san@corp.example',
    ),
  );

const secret = z.string().min(1).max(20_000);

/** Returns whether a login can work as another user. */
export const mayBecome = ({ username, sudo }: { username: string; sudo: string }): boolean =>
  username === 'root' || sudo !== 'none';

export const CredentialInput = z
  .object({
    /** Defaults to the login, with a number if that name is taken. */
    name: DisplayName.optional(),
    username: SshLogin,
    kind: z.enum(['password', 'key']),
    password: secret.optional(),
    privateKey: secret.optional(),
    passphrase: secret.optional(),
    /** With `auto`, Deck finds out on each host whether sudo works without a password, or with the login's. */
    sudo: z.enum(['auto', 'none', 'nopasswd', 'password']),
    sudoPassword: secret.optional(),
    /** The user that DolphinDB runs as, if different from the login user. */
    workAs: UnixUser.optional(),
  })
  .refine((c) => c.kind !== 'password' || c.password, {
    path: ['password'],
    ...saying({ en: 'Enter the SSH password.', zh: '请输入 SSH 密码。' }),
  })
  .refine((c) => c.kind !== 'key' || c.privateKey, {
    path: ['privateKey'],
    ...saying({ en: 'Enter the private key.', zh: '请输入私钥。' }),
  })
  .refine((c) => c.sudo !== 'password' || c.sudoPassword || c.password, {
    path: ['sudoPassword'],
    ...saying({ en: 'Enter the password that sudo asks for.', zh: '请输入 sudo 要求的密码。' }),
  })
  .refine((c) => !c.workAs || mayBecome(c), {
    path: ['workAs'],
    ...saying({
      en: 'Only root or a login with sudo can work as another user. Allow sudo, or leave this empty.',
      zh: '只有 root 或具有 sudo 权限的登录用户才能切换用户。请启用 sudo，或将此项留空。',
    }),
  });
export type CredentialInput = z.infer<typeof CredentialInput>;

export interface CredentialRow {
  id: string;
  name: string;
  username: string;
  kind: string;
  sudo: string;
  workAs?: string;
  hosts: number;
  /** Where the secrets may be sent. */
  addresses: string;
  /** Name of the operator who entered this credential for their own hosts. */
  owner?: string;
  /** Changes when a secret is replaced. */
  secretMark: string;
}

/** A credential that can be selected for hosts. */
export interface CredentialChoice {
  id: string;
  name: string;
  addresses: string;
  /** The current user may add allowed addresses to it. */
  anywhere: boolean;
  /** How many of its hosts accepted it at their last check, and how many rejected it. */
  tried?: { accepted: number; rejected: number };
}

export const SaveAddressesInput = z.object({ id: z.string(), addresses: z.string().max(20_000) });
export type SaveAddressesInput = z.infer<typeof SaveAddressesInput>;
