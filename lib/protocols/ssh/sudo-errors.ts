// Errors of a login that works, but cannot become root or the DolphinDB user.

import { AppError } from '@/lib/core/errors/errors';
import { errorPattern } from '@/lib/core/errors/system-errors';
import type { Remedy, Text } from '@/lib/core/text';
import { PASSWORD_EXPIRED, renewPassword } from './session-errors';

type Cause = Text & { remedy: Remedy };

/** Matches what the shell prints if sudo has started it, but lets it start nothing. `head` reads a long script. */
export const NOEXEC = new RegExp(`^deck: .*(?:/bin/sh|\\bhead): ${errorPattern('denied')}`, 'm');
/** Matches what `sudo -n` prints where it would have asked. */
export const NEEDS_PASSWORD = /a password is required|interactive authentication is required/i;
/** Matches sudo, sudo-rs and runuser. */
const NO_USER = /unknown user|user '.*' not found|user \S+ does not exist/;

/** Returns the causes that sudo and sudo-rs name, by their words. */
function causes(login: string, user: string): [RegExp, Cause][] {
  // A backslash escapes the next character in sudoers.
  const listed = login.replaceAll('\\', '\\\\');
  const rule = `${listed} ALL=(${user}) NOPASSWD: /bin/sh`;
  return [
    [
      /must have a tty/i,
      {
        en: 'sudo requires a terminal (requiretty).',
        zh: 'sudo 要求终端（requiretty）。',
        remedy: {
          en: `Add the line “Defaults:${listed} !requiretty” with visudo.`,
          zh: `请用 visudo 添加一行“Defaults:${listed} !requiretty”。`,
        },
      },
    ],
    [
      /\bsudo: not found/,
      {
        en: 'sudo is not installed.',
        zh: '未安装 sudo。',
        remedy: {
          en: `Install sudo, or sign in as ${user}. Deck does not use su or doas.`,
          zh: `请安装 sudo，或直接以 ${user} 登录。Deck 不使用 su 或 doas。`,
        },
      },
    ],
    [
      NO_USER,
      {
        en: `the user ${user} does not exist.`,
        zh: `用户 ${user} 不存在。`,
        remedy: {
          en: `Run “useradd -m ${user}” as root on the host, or correct the DolphinDB user in the credential.`,
          zh: `请在该主机上以 root 执行“useradd -m ${user}”，或更正凭据中的 DolphinDB 运行用户。`,
        },
      },
    ],
    [PASSWORD_EXPIRED, { en: 'the password has expired.', zh: '密码已过期。', remedy: renewPassword(login) }],
    [
      NOEXEC,
      {
        en: 'sudoers keeps the shell from starting programs (NOEXEC).',
        zh: 'sudoers 禁止 shell 启动其他程序（NOEXEC）。',
        remedy: {
          en: `With visudo, replace NOEXEC: with EXEC: in the rule for ${login}, or add “Defaults:${listed} !noexec”.`,
          zh: `请用 visudo 将 ${login} 的规则中的 NOEXEC: 改为 EXEC:，或添加“Defaults:${listed} !noexec”。`,
        },
      },
    ],
    [
      // sudo asks for the password before it says whether any rule applies.
      NEEDS_PASSWORD,
      {
        en: 'no sudoers rule allows it without a password.',
        zh: '没有允许其免密码执行的 sudoers 规则。',
        remedy: {
          en: `If “sudo -u ${user} /bin/sh” works with a password, choose “sudo with password” in the credential. Otherwise add “${rule}” as the last line with visudo. A rule for su is not enough.`,
          zh: `如果输入密码后可以执行“sudo -u ${user} /bin/sh”，请在凭据中选择“sudo（需密码）”；否则请用 visudo 在末尾添加“${rule}”。仅允许 su 的规则不够。`,
          targets: ['POST /credentials/{credentialId} sudo=password sudoPassword'],
        },
      },
    ],
    [
      /not allowed to|not in the sudoers|may not run sudo|afraid I can't do that/i,
      {
        en: 'sudoers does not allow it.',
        zh: 'sudoers 不允许此操作。',
        remedy: {
          en: `Add “${rule}” as the last line with visudo, or use a credential with sudo permissions. A rule for su is not enough.`,
          zh: `请用 visudo 在末尾添加“${rule}”，或使用具有 sudo 权限的凭据。仅允许 su 的规则不够。`,
        },
      },
    ],
  ];
}

/** Returns whether sudo gave a reason that lasts until someone changes the host. */
export const isLastingRefusal = ({ code, detail: { seen = '' } }: AppError): boolean =>
  code === 'SSH-NO-SUDO' && causes('', '').some(([words]) => words.test(seen));

const NOT_USED: Cause = {
  en: 'the credential does not use sudo.',
  zh: '该凭据未启用 sudo。',
  remedy: {
    en: 'Use a credential with sudo permissions, or ask the host’s administrator to do the step that needs root.',
    zh: '请使用具有 sudo 权限的凭据，或请主机管理员完成该步骤。',
  },
};

/** Returns why `login` could not become `user`. `seen` is the host's output, or undefined if Deck did not try. */
export function switchFailure(login: string, user: string, seen: string | undefined): Cause {
  if (seen === undefined) return NOT_USED;
  const command = `${login === 'root' ? 'runuser' : 'sudo'} -u ${user} -- /bin/sh -c id`;
  return (
    causes(login, user).find(([words]) => words.test(seen))?.[1] ?? {
      en: 'switching the user failed.',
      zh: '切换用户失败。',
      remedy: {
        en: `Run “${command}” as ${login} on the host, and fix what it reports.`,
        zh: `请在该主机上以 ${login} 执行“${command}”，并按其输出处理。`,
      },
    }
  );
}

/** Returns SSH-NO-SUDO: the login cannot run commands as `user`. `seen` is the output of sudo or runuser. */
export function noSudo(address: string, login: string, user = 'root', seen?: string): AppError {
  const { en, zh, remedy } = switchFailure(login, user, seen);
  return new AppError('SSH-NO-SUDO', {
    en: `${login} signed in to ${address}, but cannot run commands as ${user}: ${en}`,
    zh: `${login} 已登录 ${address}，但无法以 ${user} 身份执行命令：${zh}`,
    seen,
    remedy,
  });
}
