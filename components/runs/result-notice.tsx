'use client';

import type { ComponentType, ReactNode } from 'react';
import { useRequest } from '@/components/form/use-request';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useShortList } from '@/components/ui/short-list';
import { NEW_ADDRESSES } from '@/lib/core/clients/words';
import { grouped } from '@/lib/core/format/exact';
import { useT } from '@/lib/core/i18n/client';
import type { RunResult } from '@/lib/runs/result';
import { tablePath } from '@/lib/workspace/data/address';

/** Shows where a drop's partitions are. The page supplies it, because it opens a restore. */
export type DroppedView = ComponentType<{
  clusterId: string;
  dropped: NonNullable<RunResult['dropped']>;
  mayOperate: boolean;
}>;

interface Props {
  runId: string;
  clusterId: string;
  /** Absent if the run ended after the page was rendered. */
  initial?: RunResult | undefined;
  /** The page has its own buttons for the next step, and shows what is pending. */
  withoutLinks?: boolean;
  mayOperate?: boolean;
  Dropped?: DroppedView;
}

/** The end of a run that succeeded: what it achieved, and the next step. */
export function ResultNotice(props: Props): ReactNode {
  const { runId, clusterId, initial, withoutLinks, mayOperate = false, Dropped } = props;
  const t = useT();
  const { data } = useRequest('getRunResult', initial ? undefined : { runId });
  const result = initial ?? data?.result;
  const tables = useShortList(result?.tables ?? [], { size: 5 });
  if (!result) return null;
  const links = result.links.map(({ path, label }, at) => (
    <Link
      key={path}
      className={buttonClass(at === 0 ? 'primary' : 'plain', true)}
      href={`/clusters/${clusterId}${path}`}
    >
      {t(label)}
    </Link>
  ));
  return (
    <Notice
      kind="ok"
      title={t(result.text)}
      action={withoutLinks ? null : <span className="flex flex-wrap gap-2">{links}</span>}
    >
      <ul className="empty:hidden">
        {tables.shown.map(({ database, name, rows }) => (
          <li key={`${database}/${name}`} className="wrap-anywhere">
            <Link className="font-mono text-sm underline" href={tablePath(clusterId, { database, name })}>
              {database}/{name}
            </Link>
            {rows === undefined ? null : t({ en: ` · rows: ${grouped(rows)}`, zh: ` · ${grouped(rows)} 行` })}
          </li>
        ))}
      </ul>
      {tables.footer}
      {result.dropped && Dropped ? (
        <Dropped clusterId={clusterId} dropped={result.dropped} mayOperate={mayOperate} />
      ) : null}
      {result.pending && !withoutLinks ? (
        <p className="wrap-anywhere font-medium">{t(result.pending)}</p>
      ) : null}
      {result.advice ? <p className="wrap-anywhere">{t(result.advice)}</p> : null}
      {result.addressesChanged ? (
        <p>
          {t(NEW_ADDRESSES)}{' '}
          <Link className="text-accent underline" href={`/clusters/${clusterId}?connect`}>
            {t({ en: 'See how to connect', zh: '查看连接方式' })}
          </Link>
        </p>
      ) : null}
    </Notice>
  );
}
