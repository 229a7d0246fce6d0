import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { above } from '@/lib/core/lint/version';
import { counted } from '@/lib/core/text';
import { licenceDaysLeft, SOON_DAYS } from '@/lib/core/time/licence-days';
import type { InstallationFacts, UpgradeFacts } from './facts';
import { ask } from './question';

const replaceIt = {
  remedy: { en: 'Replace the licence first.', zh: '请先更换授权许可。' },
};

function version({ to }: UpgradeFacts, { host, licenceVersion = '' }: InstallationFacts): Finding[] {
  if (!licenceVersion || !above(to.version, licenceVersion)) return [];
  return [
    finding.error('V-LIC-04', {
      en: `The licence on ${host} covers versions up to ${licenceVersion}, not ${to.version}`,
      zh: `${host} 上的授权许可最高支持 ${licenceVersion} 版本，不支持 ${to.version}`,
      host,
      ...replaceIt,
    }),
  ];
}

/** A running node keeps working for some days after its licence expires, but a stopped one does not start again. */
function expiry({ now }: UpgradeFacts, { host, licenceExpires }: InstallationFacts): Finding[] {
  const days = licenceDaysLeft(licenceExpires, new Date(now));
  if (days === undefined || days > SOON_DAYS) return [];
  if (days >= 0)
    return [
      finding.warning('V-LIC-02', {
        en: `The licence on ${host} expires on ${licenceExpires}, in ${counted(days, 'day')}`,
        zh: `${host} 上的授权许可将于 ${licenceExpires} 到期，还剩 ${days} 天`,
        host,
      }),
    ];
  return [
    finding.error('V-LIC-01', {
      en: `The licence on ${host} expired on ${licenceExpires}, so any node that stops on this host cannot be started again`,
      zh: `${host} 上的授权许可已于 ${licenceExpires} 过期，节点停止后将无法再启动`,
      host,
      ...replaceIt,
    }),
  ];
}

function different({ installations }: UpgradeFacts): Finding[] {
  const known = installations.filter(({ licenceSha256 }) => licenceSha256);
  const [first] = known;
  const other = known.filter(({ licenceSha256 }) => licenceSha256 !== first?.licenceSha256);
  if (!first || other.length === 0) return [];
  const hosts = other.map(({ host }) => host);
  return [
    finding.warning('V-LIC-03', {
      en: `The licence file on ${hosts.join(', ')} differs from the one on ${first.host}. Each node loads its own host’s file when it starts`,
      zh: `${hosts.join('、')} 上的授权许可文件与 ${first.host} 上的不同。各节点启动时会加载所在主机上的授权许可文件`,
    }),
  ];
}

function unread({ to, installations }: UpgradeFacts): Finding[] {
  const hosts = installations.filter((each) => !each.error && each.licenceVersion === undefined);
  if (hosts.length === 0) return [];
  const names = hosts.map(({ host }) => host);
  return [
    finding.warning('V-LIC-04', {
      en: `The licence on ${names.join(', ')} could not be read`,
      zh: `无法读取 ${names.join('、')} 上的授权许可`,
    }),
    ask(
      'UPGRADE-ASK-LICENCE',
      `The licence on these hosts is valid and covers version ${to.version}.`,
      `这些主机的授权许可有效且支持 ${to.version} 版本。`,
    ),
  ];
}

/** Checks each host's licence file, which the new processes will load: version covered, expiry, and identical on all hosts (V-LIC-01 to 04). */
export function licenceChecks(facts: UpgradeFacts): Finding[] {
  const perHost = facts.installations.flatMap((at) => [...version(facts, at), ...expiry(facts, at)]);
  return [...perHost, ...different(facts), ...unread(facts)];
}
