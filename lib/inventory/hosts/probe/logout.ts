import { quote } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostFacts } from './facts-schema';

/**
 * Prints logind's effective settings and the user of this login session, who need not be the user that runs the
 * command. Prints nothing outside a session, as with `UsePAM no`.
 */
export const LOGOUT = [
  "_u=$(sed -n 's|.*/user-\\([0-9]*\\)\\.slice/session-.*|\\1|p' /proc/self/cgroup 2>/dev/null | head -n 1)",
  'if [ -n "$_u" ]; then _u=$(getent passwd "$_u" | cut -d: -f1); printf "SessionUser=%s\\n" "$_u"',
  '[ -e "/var/lib/systemd/linger/$_u" ] && echo StaysLoggedIn=yes',
  // Linger helps only if the user has a systemd of their own, which CentOS 7 lacks.
  '[ -e "/var/lib/systemd/linger/$_u" ] && XDG_RUNTIME_DIR=/run/user/$(id -u) timeout 5 systemd-run --user --scope --quiet true && echo Linger=yes',
  "loginctl --version | sed -n 's/^systemd /Version=/p'; timeout 5 loginctl show-session | grep -e ^Kill -e ^RemoveIPC; fi 2>/dev/null",
].join('\n');

/** Parses the output of `LOGOUT`. Returns undefined unless logind stops the user's processes at logout; see logind.conf(5). */
export function parseLogout(text: string): HostFacts['killedAtLogout'] {
  const value = (name: string) => new RegExp(`^${name}=(.*)$`, 'm').exec(text)?.[1]?.trim() ?? '';
  const user = value('SessionUser');
  const only = value('KillOnlyUsers');
  const isOn = value('KillUserProcesses') === 'yes';
  const lists = (users: string) => users.split(' ').includes(user);
  if (!user || lists(value('KillExcludeUsers') || 'root')) return undefined;
  // Since systemd 230, KillOnlyUsers applies even with KillUserProcesses=no.
  const isKilled = only ? lists(only) && (isOn || Number.parseInt(value('Version'), 10) >= 230) : isOn;
  if (!isKilled) return undefined;
  return {
    user,
    linger: value('Linger') === 'yes',
    setting: only ? `KillOnlyUsers=${only}` : 'KillUserProcesses=yes',
  };
}

/** logind spares system users. */
const FIRST_ORDINARY_UID = 1000;

/** Parses the output of `LOGOUT`. Returns the session's user if `RemoveIPC` is on and that user does not linger. */
export function parseRemoveIpc(text: string): string | undefined {
  const removes = /^RemoveIPC=yes$/m.test(text) && !/^StaysLoggedIn=yes$/m.test(text);
  return removes ? /^SessionUser=(.+)$/m.exec(text)?.[1] : undefined;
}

/** A note, because it is the default on many systems and few clusters use shared memory. */
export function* checkSharedMemory({ removesIpcOf, user: { name, uid } }: HostFacts): Iterable<Finding> {
  if (removesIpcOf !== name || uid < FIRST_ORDINARY_UID) return;
  yield finding.info('H-SES-02', {
    en: `systemd-logind deletes the shared memory of ${name} at that user’s last logout, which may be Deck’s.`,
    zh: `systemd-logind 会在用户 ${name} 的最后一个会话（包括 Deck 的会话）结束时删除其共享内存。`,
    seen: 'RemoveIPC=yes',
    why: {
      en: 'Tables made with createIPCInMemoryTable are kept in shared memory.',
      zh: 'createIPCInMemoryTable 创建的表保存在共享内存中。',
    },
    remedy: {
      en: `If you use such tables, run “sudo loginctl enable-linger ${quote(name)}” on the host.`,
      zh: `如使用此类表，请在该主机上执行“sudo loginctl enable-linger ${quote(name)}”。`,
    },
  });
}

/** Reports that logind stops processes at logout: a note if Deck can start nodes outside its session, else a warning. */
export function* checkLogout({ killedAtLogout, root }: HostFacts): Iterable<Finding> {
  if (!killedAtLogout) return;
  const { user, linger, setting } = killedAtLogout;
  if (root === 'yes' || linger) {
    yield finding.info('H-SES-01', {
      en: `systemd-logind stops the processes of ${user} at logout. Deck starts nodes outside its SSH session, so they keep running.`,
      zh: `systemd-logind 会在用户 ${user} 退出登录时终止其进程。Deck 在 SSH 会话之外启动节点，因此节点不受影响。`,
      seen: setting,
      why: {
        en: 'A node that you start by hand over SSH stops when you log out, even with nohup.',
        zh: '通过 SSH 手动启动的节点会在退出登录时停止，即使使用了 nohup。',
      },
      remedy: { en: 'Start nodes with Deck or as services.', zh: '请通过 Deck 或系统服务启动节点。' },
    });
    return;
  }
  yield finding.warning('H-SES-01', {
    en: `systemd-logind stops the processes of ${user} at logout, and Deck cannot start nodes outside its SSH session.`,
    zh: `systemd-logind 会在用户 ${user} 退出登录时终止其进程，而 Deck 无法在 SSH 会话之外启动节点。`,
    seen: setting,
    why: {
      en: 'Nodes that Deck starts would stop as soon as Deck disconnects.',
      zh: 'Deck 启动的节点会在 Deck 断开连接后立即停止。',
    },
    remedy: {
      en: `Run “sudo loginctl enable-linger ${quote(user)}” on the host, or use a credential with sudo. If the host has no user services, as on CentOS 7, add ${user} to KillExcludeUsers in /etc/systemd/logind.conf and restart systemd-logind. Then check the host again.`,
      zh: `请在该主机上执行“sudo loginctl enable-linger ${quote(user)}”，或使用具有 sudo 权限的凭据。若主机不支持用户级服务（如 CentOS 7），请在 /etc/systemd/logind.conf 的 KillExcludeUsers 中加入 ${user}，并重启 systemd-logind。然后重新检查主机。`,
    },
  });
}
