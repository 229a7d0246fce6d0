'use client';

import type { ReactNode } from 'react';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { useLiveCluster } from '@/components/monitoring/status/use-live';
import { type Tone, ToneIcon } from '@/components/ui/badge';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { Health } from '@/lib/health/types';
import { diskUsage, usageTone } from '@/lib/monitoring/overview/usage';
import type { Answers } from '@/lib/state/answers';
import { toleranceWords } from '@/lib/state/service-words';
import { backupWords } from '@/lib/table-backups/policies/verdict-words';
import { Headline, serviceGround } from './answers/headline';
import { healthTones } from './tones';

interface TileProps {
  label: Text;
  tone: Tone;
  detail?: Text | undefined;
  /** Shown on hover. */
  more?: Text | undefined;
  href?: string | undefined;
  /** Not needed on call, so a phone leaves it out while it is good. */
  isMinor?: boolean;
  children: ReactNode;
}

const tile =
  'flex min-w-0 grow basis-2/5 md:basis-[30%] xl:basis-0 flex-col gap-0.5 bg-panel px-3 py-1 xl:py-2.5';
const small = 'text-xs md:truncate text-muted';

const inks: Partial<Record<Tone, string>> = { attention: 'text-attention', failed: 'text-failed' };

/** Only a figure that needs attention has a colour and an icon. */
function Tile({ label, tone, detail, more = detail, href, isMinor, children }: TileProps): ReactNode {
  const t = useT();
  const content = (
    <>
      <span className={small}>{t(label)}</span>
      <span className={cx('flex items-center gap-1.5 font-semibold text-lg leading-6', inks[tone])}>
        {inks[tone] ? <ToneIcon tone={tone} /> : null}
        <span className="md:truncate">{children}</span>
      </span>
      <span className={small}>{detail ? t(detail) : null}</span>
    </>
  );
  const shared = { title: more && t(more), className: cx(tile, isMinor && !inks[tone] && 'max-md:hidden') };
  return href ? (
    <Link {...shared} href={href} className={cx(shared.className, '-outline-offset-2 hover:bg-raised')}>
      {content}
    </Link>
  ) : (
    <div {...shared}>{content}</div>
  );
}

function ToleranceTile({ answers: { service, incidents } }: { answers: Answers }): ReactNode {
  const { writes, data } = service.tolerance;
  const label = { en: 'Hosts that can fail', zh: '可容忍故障主机数' };
  const more = toleranceWords(service);
  if (writes === null)
    return (
      <Tile label={label} tone="plain" more={more}>
        —
      </Tile>
    );
  const spare = Math.min(writes, data ?? writes);
  const detail =
    spare < writes
      ? { en: 'before data is lost', zh: '再多则可能丢失数据' }
      : { en: 'before writes stop', zh: '再多则写入中断' };
  // Some layouts never have a host to spare.
  const none = incidents.length > 0 ? 'attention' : 'plain';
  return (
    <Tile label={label} tone={spare > 0 ? 'running' : none} detail={detail} more={more}>
      {spare}
    </Tile>
  );
}

function DiskTile({ clusterId }: { clusterId: string }): ReactNode {
  const t = useT();
  const nodes = useLiveCluster(clusterId)?.nodes ?? [];
  const disk = diskUsage(nodes);
  const used = Math.round((disk?.share ?? 0) * 100);
  return (
    <Tile
      label={{ en: 'Fullest disk', zh: '磁盘最高使用率' }}
      tone={disk ? usageTone(disk) : 'plain'}
      detail={disk?.words}
      href={`/clusters/${clusterId}/data#free-space`}
      more={disk && { en: `${disk.alias}: ${disk.words.en}`, zh: `${disk.alias}：${disk.words.zh}` }}
    >
      {disk ? t({ en: `${used}% used`, zh: `已用 ${used}%` }) : '—'}
    </Tile>
  );
}

interface Props {
  health: Health;
  /** Problems follow the figures, so the headline must not be green. */
  hasProblems: boolean;
}

/** The row of figures that opens Overview. */
export function OverviewFigures({ health: { clusterId, answers, figures }, hasProblems }: Props): ReactNode {
  const t = useT();
  const { replicas: hasReplicas } = useCapabilities();
  const { replicas, backup } = figures;
  const [tone = 'plain', verdict] = backup.verdict ? backupWords[backup.verdict] : [];
  return (
    <div className="flex flex-wrap gap-px overflow-hidden rounded-t bg-line">
      <div
        className={cx(
          'flex grow basis-full items-center px-3 py-2 md:basis-[30%] xl:grow-[1.6] xl:basis-0',
          serviceGround(answers, hasProblems),
        )}
      >
        <Headline effect={answers.effect} />
      </div>
      <ToleranceTile answers={answers} />
      <DiskTile clusterId={clusterId} />
      {hasReplicas ? (
        <Tile
          isMinor
          label={{ en: 'Replicas', zh: '副本' }}
          tone={healthTones[replicas.level ?? 'healthy']}
          detail={replicas.detail}
          href={`/clusters/${clusterId}/data/replicas`}
        >
          {t(replicas.value)}
        </Tile>
      ) : null}
      <Tile
        isMinor
        label={{ en: 'Last table backup', zh: '最近库表备份' }}
        tone={tone}
        detail={verdict}
        href={`/clusters/${clusterId}/backups/tables`}
      >
        {typeof backup.last === 'number' ? <Time at={backup.last} /> : t(backup.last)}
      </Tile>
    </div>
  );
}
