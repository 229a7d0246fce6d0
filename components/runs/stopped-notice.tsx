'use client';

import dynamic from 'next/dynamic';
import { type ReactNode, useState } from 'react';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import { joinTexts, type Text, withSentence } from '@/lib/core/text';
import type { InputOf, Kind } from '@/lib/registry/kinds';
import type { RunView } from '@/lib/runs/view';
import type { WaysOn } from '@/lib/state/ways-on';
import { pauseWords } from './pause-words';

const OperationDialog = dynamic(() =>
  import('@/components/operations/review/operation-dialog').then((loaded) => loaded.OperationDialog),
);

/** The page that shows what the run has changed so far, by run kind. */
const pages: Record<string, { path: string; text: Text }> = {
  setup: { path: 'config/setup', text: { en: 'Scaling', zh: '扩缩容' } },
  configure: { path: 'config/revisions', text: { en: 'Revisions', zh: '修订记录' } },
  licence: { path: 'licence', text: { en: 'Licence', zh: '授权许可' } },
  backup: { path: 'backups', text: { en: 'Backups', zh: '备份' } },
};

function titleOf({ kind, status, wish, error }: RunView): Text {
  if (status === 'paused' && wish) {
    const { paused } = pauseWords(kind);
    return joinTexts(paused, { en: `Requested by ${wish.by}.`, zh: `由 ${wish.by} 暂停。` });
  }
  return status === 'interrupted' && !error
    ? { en: 'The Deck server stopped during this run.', zh: '任务执行期间 Deck 服务曾停止。' }
    : { en: 'This run stopped before its end.', zh: '此任务中途停止。' };
}

/** An error's remedy is the advice, unless the run cannot be resumed. */
function adviceOf({ canResume, error }: RunView, obstacle: WaysOn['obstacle']): Text | undefined {
  if (obstacle)
    return withSentence(
      joinTexts({ en: 'You cannot resume it now.', zh: '当前无法继续。' }, obstacle.message),
      obstacle.remedy,
    );
  if (!canResume)
    return {
      en: 'You cannot resume this run, because its plan no longer fits the cluster.',
      zh: '此任务的计划已不适用于当前集群，不能继续。',
    };
  return error?.remedy
    ? undefined
    : { en: 'To do the rest, click “Resume”.', zh: '点击“继续”可完成剩余步骤。' };
}

interface Props {
  run: RunView;
  ways: WaysOn | undefined;
  /** The page says itself what has changed, and what to do. */
  ownControls: boolean | undefined;
}

/** Says what a run that stopped partway has and has not done, and offers the ways on. */
export function StoppedNotice({ run, ways, ownControls }: Props): ReactNode {
  const t = useT();
  const [chosen, setChosen] = useState<WaysOn['operations'][number]>();
  const { clusterId, kind, canResume } = run;
  const page = pages[kind];
  // The Upgrade page has its own dialogs for these.
  const operations = ways?.operations.filter(({ input }) => !input.upgradeId) ?? [];
  if (ownControls && !ways?.obstacle && operations.length === 0 && !chosen) return null;
  const advice = adviceOf(run, ways?.obstacle);
  const isOpen = canResume || ways?.obstacle || operations.length > 0;
  return (
    <>
      <Notice kind={isOpen ? 'warning' : undefined} title={t(titleOf(run))}>
        {run.changes ? <p>{t(withSentence(run.changes, ways?.down))}</p> : null}
        {advice ? <p>{t(advice)}</p> : null}
        <div className="mt-2 flex flex-wrap gap-2 empty:hidden">
          {operations.map((each) => (
            <Button key={each.label.en} onClick={() => setChosen(each)}>
              {t(each.label)}…
            </Button>
          ))}
          {page || ways?.obstacle || operations.length > 0 ? (
            <Link className={buttonClass()} href={`/clusters/${clusterId}`}>
              {t({ en: 'Overview', zh: '概览' })}
            </Link>
          ) : null}
          {page ? (
            <Link className={buttonClass()} href={`/clusters/${clusterId}/${page.path}`}>
              {t(page.text)}
            </Link>
          ) : null}
        </div>
      </Notice>
      {chosen ? (
        <OperationDialog
          kind={chosen.operation as Kind}
          input={{ ...chosen.input, clusterId } as InputOf<Kind>}
          title={t(chosen.label)}
          verb={chosen.label}
          onClose={() => setChosen(undefined)}
        />
      ) : null}
    </>
  );
}
