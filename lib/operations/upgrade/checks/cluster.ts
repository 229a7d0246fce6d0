import { checksThatCannotTell } from '@/lib/cluster/rollout/failed-queries';
import { GATE_CHECKS } from '@/lib/cluster/rollout/gate-findings';
import { inDoubt } from '@/lib/core/findings/cannot-tell-findings';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { sameVersion } from '@/lib/core/lint/version';
import { counted, type Text } from '@/lib/core/text';
import type { UpgradeFacts } from './facts';
import { ask } from './question';

const HOUR = 3_600_000;

function online({ nodes, leader, stranger, standalone }: UpgradeFacts): Finding[] {
  const away = nodes.filter((node) => !node.online).map(({ alias }) => alias);
  if (stranger) return [finding.error('V-UPG-03', stranger)];
  if (!leader && standalone)
    return [
      finding.error('V-UPG-03', {
        en: 'Deck cannot query the server because it does not respond',
        zh: '节点没有响应，无法查询',
        remedy: { en: 'Start the server first.', zh: '请先启动节点。' },
      }),
    ];
  if (!leader)
    return [
      finding.error('V-UPG-03', {
        en: 'Deck cannot query the cluster because the cluster has no leader controller',
        zh: '当前没有 leader，无法查询集群',
        remedy: { en: 'Start the cluster first.', zh: '请先启动集群。' },
      }),
    ];
  if (away.length === 0) return [];
  return [
    finding.warning('V-UPG-03', {
      en: `Offline nodes: ${away.join(', ')}. The upgrade will start them`,
      zh: `离线节点：${away.join('、')}；升级过程会启动它们`,
    }),
  ];
}

function versions({ nodes, from }: UpgradeFacts): Finding[] {
  return nodes
    .filter(({ version }) => version !== undefined && !sameVersion(version, from.version))
    .map(({ alias, version }) =>
      finding.warning('V-UPG-01', {
        en: `${alias} runs ${version}, not ${from.version}`,
        zh: `${alias} 运行的是 ${version}，而非 ${from.version}`,
        alias,
      }),
    );
}

function uncheckedChunks(facts: UpgradeFacts): Finding[] {
  const unknown = [
    finding.warning('V-UPG-03', {
      en: 'Could not check whether chunks are recovering',
      zh: '无法查询是否有 chunk 正在恢复',
      seen: facts.unanswered,
    }),
    ask('UPGRADE-ASK-CHUNKS', 'No chunks are being recovered.', '没有正在恢复的 chunk。'),
  ];
  if (!facts.chunks) return facts.leader ? unknown : [];
  return checksThatCannotTell(facts, GATE_CHECKS).flatMap((reason) =>
    unknown.map((each) => inDoubt(each, reason)),
  );
}

function chunks({ chunks: seen, leader }: UpgradeFacts): Finding[] {
  if (!leader || !seen || (seen.incomplete === 0 && seen.recovering === 0)) return [];
  return [
    finding.error('V-UPG-03', {
      en: `Chunks in the RECOVERING state: ${seen.incomplete} of ${seen.chunks}. Unfinished recovery tasks: ${seen.recovering}`,
      zh: `${seen.chunks} 个 chunk 中有 ${seen.incomplete} 个正在恢复，${seen.recovering} 个恢复任务未完成`,
      remedy: { en: 'Wait for the recovery to finish.', zh: '请等待恢复完成。' },
    }),
  ];
}

function work({ jobs, streams, leader, unanswered }: UpgradeFacts): Finding[] {
  if (!leader) return [];
  const unknown = jobs === undefined || streams === undefined;
  const findings: Finding[] = [];
  if (jobs && jobs.length > 0)
    findings.push(
      finding.warning('V-OPS-01', {
        en: `Running queries or jobs: ${jobs.length}. Stopping the nodes will interrupt them`,
        zh: `有 ${jobs.length} 个查询或作业正在运行，停止节点会中断它们`,
        seen: jobs
          .slice(0, 5)
          .map(({ node, what }) => `${node}: ${what}`)
          .join('\n'),
      }),
    );
  if (streams)
    findings.push(
      finding.warning('V-OPS-01', {
        en: `Active stream subscriptions: ${streams}. Stopping the nodes will interrupt them`,
        zh: `有 ${streams} 个流订阅正在运行，停止节点会中断订阅`,
      }),
    );
  if (unknown)
    findings.push(
      finding.info('V-OPS-01', {
        en: `Could not check for ${[jobs === undefined ? 'running jobs' : '', streams === undefined ? 'stream subscriptions' : ''].filter(Boolean).join(' or ')}`,
        zh: `无法查询：${[jobs === undefined ? '运行中的作业' : '', streams === undefined ? '流订阅' : ''].filter(Boolean).join('、')}`,
        seen: unanswered,
      }),
    );
  // Ask even on an idle cluster, so that a query started after the review does not cause the upgrade to be
  // rejected.
  return [
    ...findings,
    ask(
      'UPGRADE-ASK-WORK',
      'I accept that running queries, jobs and stream subscriptions may be interrupted.',
      '当前运行的查询、作业和流订阅可以中断。',
      { routine: true },
    ),
  ];
}

function restarts({ restartInterval }: UpgradeFacts): Finding[] {
  if (!restartInterval) return [];
  return [
    finding.info('V-OPS-03', {
      en: `This cluster’s controllers normally restart a stopped node after ${restartInterval} s. They will not restart nodes during the upgrade, because Deck stops the controllers too`,
      zh: `该集群会在节点停止 ${restartInterval} 秒后自动将其拉起。升级期间 Deck 会一并停止控制节点，因此节点不会被自动拉起`,
    }),
  ];
}

function ageOf(time: string | null | undefined, now: string): Text {
  if (!time) return { en: 'none', zh: '无' };
  const hours = Math.floor((Date.parse(now) - Date.parse(time)) / HOUR);
  if (hours < 1) return { en: 'less than an hour ago', zh: '不到 1 小时前' };
  if (hours < 48) return { en: `${counted(hours, 'hour')} ago`, zh: `${hours} 小时前` };
  return { en: `${Math.floor(hours / 24)} days ago`, zh: `${Math.floor(hours / 24)} 天前` };
}

function backups({ lastBackup, lastTableBackup, now }: UpgradeFacts): Finding[] {
  const metadata = ageOf(lastBackup, now);
  const tables = ageOf(lastTableBackup, now);
  return [
    finding.info('V-UPG-05', {
      en: `Last metadata backup: ${metadata.en}. Last table backup: ${tables.en}. The upgrade makes its own backup of the metadata, configuration and binaries before it replaces anything`,
      zh: `最近的元数据备份：${metadata.zh}。最近的库表备份：${tables.zh}。升级在替换程序前会备份元数据、配置和程序`,
    }),
  ];
}

/** Checks the running cluster: leader, versions, chunks, running work and backups. */
export function clusterChecks(facts: UpgradeFacts): Finding[] {
  return [online, versions, uncheckedChunks, chunks, work, restarts, backups].flatMap((check) =>
    check(facts),
  );
}
