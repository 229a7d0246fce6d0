'use client';

import { useEffect, useState } from 'react';
import { renderPage } from '@/components/form/outdate';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { Comparison } from '@/lib/table-backups/move/types';
import type { MoveProgress } from '@/lib/table-backups/move/view';
import { ComparedItems } from './compared-items';

/** A match is shown as good for this long. */
const FRESH_MS = 15 * 60_000;

const verdicts: Record<Comparison['verdict'], { title: Text; next: Text }> = {
  same: {
    title: { en: 'Tables and accounts matched', zh: '表和账户一致' },
    next: { en: 'Compare again just before you switch clients.', zh: '切换客户端之前请再比对一次。' },
  },
  different: {
    title: { en: 'The cluster differs from this server', zh: '集群与单节点不一致' },
    next: {
      en: 'To copy changed tables and new users, stop the writers and repeat steps 1 and 2. Do not repeat them once clients write to the cluster. Correct existing accounts on the cluster’s Data → Accounts page. Delete from the cluster what was dropped here.',
      zh: '如需同步有变化的表和新增用户，请停止写入后重复第 1、2 步；客户端开始向集群写入后请勿重复。已有账户请在集群的“数据 → 账户”页修正。单节点上已删除的对象，请在集群中一并删除。',
    },
  },
  incomplete: {
    title: { en: 'Deck could not compare everything', zh: '部分内容未能比对' },
    next: {
      en: 'Check that both sides are running and that Deck’s accounts may read every table. Compare any table that stays unverified yourself.',
      zh: '请确认两端均在运行，且 Deck 的账户有权读取所有表。仍未能核实的表请自行比对。',
    },
  },
};

function Result({
  comparison: { at, verdict, items, problems },
  isCurrent,
}: {
  comparison: Comparison;
  isCurrent: boolean;
}) {
  const t = useT();
  const [isRecent, setRecent] = useState(false);
  useEffect(() => {
    const left = Date.parse(at) + FRESH_MS - Date.now();
    setRecent(left > 0);
    const timer = setTimeout(() => setRecent(false), Math.min(FRESH_MS, left));
    return () => clearTimeout(timer);
  }, [at]);
  const isFresh = isRecent && isCurrent;
  const matched = isFresh ? 'ok' : 'info';
  return (
    <>
      <Notice kind={verdict === 'same' ? matched : 'warning'} title={t(verdicts[verdict].title)}>
        <p>
          {t({ en: 'Compared: ', zh: '比对时间：' })}
          <Time at={at} exact />
        </p>
        {problems.map((problem) => (
          <p key={problem.en}>{t(problem)}</p>
        ))}
        <p>{t(verdicts[verdict].next)}</p>
      </Notice>
      <ComparedItems items={items} isFresh={isFresh} />
    </>
  );
}

interface Props {
  clusterId: string;
  progress: MoveProgress;
}

export function ComparisonPanel({ clusterId, progress: { comparison, restore, keptUsers } }: Props) {
  const t = useT();
  // Without waiting for the stream, so that the previous result never looks like the new one.
  const { run, busy, error } = useAction('compareServerMove', { done: renderPage });
  return (
    <Panel
      title={t({ en: '3. Compare both sides', zh: '3. 比对两端' })}
      actions={
        <Button
          small
          kind={restore?.status === 'succeeded' ? 'primary' : 'plain'}
          busy={busy}
          onClick={() => run({ clusterId })}
        >
          {t(comparison ? { en: 'Compare again', zh: '重新比对' } : { en: 'Compare', zh: '开始比对' })}
        </Button>
      }
    >
      <div className="flex flex-col gap-2 p-4">
        <ErrorNotice error={error} />
        {comparison ? <Result comparison={comparison} isCurrent={!busy && !error} /> : null}
        {keptUsers.length > 0 ? (
          <Notice kind="warning">
            {t({
              en: `The last restore did not copy the passwords of these users, because the cluster already had them: ${keptUsers.join(', ')}.`,
              zh: `以下用户在集群中已存在，上次恢复未复制其密码：${keptUsers.join('、')}。`,
            })}
          </Notice>
        ) : null}
        <p className="text-muted">
          {t({
            en: 'Deck compares the live columns, row counts, users, groups and permissions, and detects writes to this server since the backup. It does not compare the values in rows, passwords, or the code of function views.',
            zh: 'Deck 比对两端当前的列、行数、用户、组和权限，并检测备份后单节点上是否有写入；不比对各行的值、密码和函数视图的代码。',
          })}
        </p>
      </div>
    </Panel>
  );
}
