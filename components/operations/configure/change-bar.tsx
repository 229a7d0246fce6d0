'use client';

import { usePathname } from 'next/navigation';
import { useEffect, useState } from 'react';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { cx } from '@/components/ui/cx';
import { countChanges } from '@/lib/core/config/edit-session';
import { useT } from '@/lib/core/i18n/client';
import { counted, withSentence } from '@/lib/core/text';
import { useConfig } from './config-provider';
import { introducedBy } from './review-findings';
import { useReview } from './use-review';
import { useUnfinished } from './use-unfinished';

/** Summarises unapplied edits on every Config tab but Compare. Ctrl-S opens the review. */
export function ChangeBar() {
  const t = useT();
  const config = useConfig();
  const [asking, setAsking] = useState(false);
  const { changes, documents } = countChanges(config.session);
  const { mayEdit, openReview } = config;
  const { lines, clear } = useUnfinished();
  const unfinished = Object.keys(lines).length;
  const editing = changes + unfinished > 0;
  // Compare reviews its ticked parameters, which are no part of these edits.
  const isShown = usePathname() !== `/clusters/${config.clusterId}/config/compare`;

  useEffect(() => {
    if (!editing) return;
    const warn = (event: BeforeUnloadEvent) => event.preventDefault();
    window.addEventListener('beforeunload', warn);
    return () => window.removeEventListener('beforeunload', warn);
  }, [editing]);

  useEffect(() => {
    if (!mayEdit || !isShown) return;
    const onKey = (event: KeyboardEvent) => {
      if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 's') return;
      event.preventDefault();
      if (document.querySelector('dialog:modal')) return;
      const field = document.activeElement;
      if (field instanceof HTMLElement) {
        // A field commits its value on blur. The dialog later returns the focus to where it found it.
        field.blur();
        field.focus({ preventScroll: true });
      }
      openReview();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, [mayEdit, isShown, openReview]);

  if (!editing || !isShown) return null;
  return (
    <section
      aria-label={t({ en: 'Pending edits', zh: '尚未应用的修改' })}
      className="way-on sticky bottom-0 z-10 mt-4 flex max-w-[88rem] flex-wrap items-center gap-x-3 gap-y-1 rounded border border-accent bg-panel px-4 py-2 shadow"
    >
      <p className="font-medium" aria-live="polite" hidden={changes === 0}>
        {t({
          en: `${counted(changes, 'change')} in ${counted(documents, 'file')}`,
          zh: `${documents} 个配置文件中有 ${changes} 处修改`,
        })}
      </p>
      {unfinished > 0 ? (
        <Badge tone="attention">
          {t({ en: counted(unfinished, 'unfinished line'), zh: `${unfinished} 行尚未完成` })}
        </Badge>
      ) : null}
      {changes > 0 ? <ReviewState /> : null}
      <div className="ml-auto flex gap-2">
        <Button onClick={() => setAsking(true)}>{t({ en: 'Discard', zh: '放弃' })}</Button>
        <Button kind="primary" onClick={openReview} aria-keyshortcuts="Control+S">
          {t({ en: 'Review', zh: '预览变更' })}
        </Button>
      </div>
      <ConfirmDialog
        open={asking}
        onClose={() => setAsking(false)}
        onConfirm={() => {
          config.discard();
          clear();
          setAsking(false);
        }}
        title={t({ en: 'Discard the edits', zh: '放弃修改' })}
        action={t({ en: 'Discard', zh: '放弃' })}
      >
        {t({
          en: `Your ${counted(changes + unfinished, 'unapplied change')} will be lost. The cluster's configuration does not change.`,
          zh: `您尚未应用的 ${changes + unfinished} 处修改将丢失，集群的配置不受影响。`,
        })}
      </ConfirmDialog>
    </section>
  );
}

function ReviewState() {
  const t = useT();
  const { review, against, marks, checking, failed } = useReview();
  const { reviewing } = useConfig();
  // The open dialog runs its own check, and this one waits for it to close.
  if (reviewing && (!review || checking)) return null;
  if (failed) return <Badge tone="attention">{t({ en: 'check failed', zh: '无法检查' })}</Badge>;
  if (!review || checking) return <Badge tone="starting">{t({ en: 'checking', zh: '检查中' })}</Badge>;
  if (review.conflicts.length > 0)
    return (
      <Badge tone="attention">{t({ en: 'conflicts with another change', zh: '期间已被他人修改' })}</Badge>
    );
  const [first, ...more] = against;
  const wrong = [
    ...new Set(
      marks.flatMap(({ key, isNew, finding }) => (isNew && finding.severity === 'error' ? key : [])),
    ),
  ];
  // Their fields say what is wrong.
  const correct = wrong.length > 0 && {
    en: `Correct ${wrong.join(', ')}.`,
    zh: `请修正 ${wrong.join('、')}。`,
  };
  if (first)
    return (
      <>
        <Badge tone="failed">{t({ en: 'cannot be applied yet', zh: '暂不能应用' })}</Badge>
        <span className={cx('wrap-anywhere text-sm', !correct && 'order-last basis-full')}>
          {t(correct || withSentence(first.message, first.remedy))}
          {more.length > 0 ? t({ en: ` (and ${more.length} more)`, zh: `（另有 ${more.length} 项）` }) : null}
        </span>
      </>
    );
  const restarts = review.restart.length;
  const warnings = introducedBy(review).filter((f) => f.severity === 'warning').length;
  return (
    <>
      {warnings > 0 ? (
        <Badge tone="attention">
          {t({ en: counted(warnings, 'new warning'), zh: `${warnings} 个新警告` })}
        </Badge>
      ) : (
        <Badge tone="running">{t({ en: 'no errors', zh: '无错误' })}</Badge>
      )}
      <span className="text-sm text-muted">
        {restarts === 0
          ? t({ en: 'no restart needed', zh: '无需重启' })
          : t({ en: `${counted(restarts, 'node')} to restart`, zh: `${restarts} 个节点需重启` })}
      </span>
    </>
  );
}
