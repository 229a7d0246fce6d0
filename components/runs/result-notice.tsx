'use client';

import { type ComponentType, type ReactNode, useEffect, useState } from 'react';
import { read } from '@/components/form/requests';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useShortList } from '@/components/ui/short-list';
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
  /** The page has its own buttons for the next step. */
  withoutLinks?: boolean;
  mayOperate?: boolean;
  Dropped?: DroppedView;
}

const AGAIN_MS = 5000;

function useResult({ runId, initial }: Props): RunResult | undefined {
  const [result, setResult] = useState(initial);
  useEffect(() => {
    if (initial) return;
    let isCurrent = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ask = async (): Promise<void> => {
      const answer = await read('getRunResult', { runId }).catch(() => undefined);
      if (!isCurrent) return;
      if (answer) setResult(answer.result);
      else timer = setTimeout(ask, AGAIN_MS);
    };
    void ask();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [runId, initial]);
  return result;
}

/** The end of a run that succeeded: what it achieved, and the next step. */
export function ResultNotice(props: Props): ReactNode {
  const { clusterId, withoutLinks, mayOperate = false, Dropped } = props;
  const t = useT();
  const result = useResult(props);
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
      {result.advice ? <p className="wrap-anywhere">{t(result.advice)}</p> : null}
    </Notice>
  );
}
