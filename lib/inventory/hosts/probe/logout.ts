import type { Finding } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import type { HostFacts } from './facts-schema';

/**
 * Prints logind's effective settings and the user of this login session, who need not be the user that runs the
 * command. Prints nothing outside a session, as with `UsePAM no`.
 */
export const LOGOUT = [
  "_u=$(sed -n 's|.*/user-\\([0-9]*\\)\\.slice/session-.*|\\1|p' /proc/self/cgroup 2>/dev/null | head -n 1)",
  'if [ -n "$_u" ]; then _u=$(getent passwd "$_u" | cut -d: -f1); echo "SessionUser=$_u"',
  // Linger helps only if the user has a systemd of their own, which CentOS 7 lacks.
  '[ -e "/var/lib/systemd/linger/$_u" ] && XDG_RUNTIME_DIR=/run/user/$(id -u) timeout 5 systemd-run --user --scope --quiet true && echo Linger=yes',
  "loginctl --version | sed -n 's/^systemd /Version=/p'; timeout 5 loginctl show-session | grep ^Kill; fi 2>/dev/null",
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
      en: `Run “sudo loginctl enable-linger ${user}” on the host, or use a credential with sudo. If the host has no user services, as on CentOS 7, add ${user} to KillExcludeUsers in /etc/systemd/logind.conf and restart systemd-logind. Then check the host again.`,
      zh: `请在该主机上执行“sudo loginctl enable-linger ${user}”，或使用具有 sudo 权限的凭据。若主机不支持用户级服务（如 CentOS 7），请在 /etc/systemd/logind.conf 的 KillExcludeUsers 中加入 ${user}，并重启 systemd-logind。然后重新检查主机。`,
    },
  });
}
