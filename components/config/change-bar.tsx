'use client';

import { useEffect, useState } from 'react';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { countChanges } from '@/lib/core/config/edit-session';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { useConfig } from './config-provider';
import { useReview } from './use-review';

/** Summarises unapplied edits on every Config tab. Ctrl-S opens the review. */
export function ChangeBar() {
  const t = useT();
  const config = useConfig();
  const [asking, setAsking] = useState(false);
  const { changes, documents } = countChanges(config.session);
  const { mayEdit, openReview } = config;

  useEffect(() => {
    if (!mayEdit) return;
    const onKey = (event: KeyboardEvent) => {
      if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 's') return;
      event.preventDefault();
      // A field commits its value on blur.
      if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
      openReview();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, [mayEdit, openReview]);

  if (changes === 0) return null;
  return (
    <section
      aria-label={t({ en: 'Pending edits', zh: '尚未应用的修改' })}
      className="sticky bottom-0 z-10 mt-4 flex flex-wrap items-center gap-3 rounded border border-accent bg-panel px-4 py-2 shadow"
    >
      <p className="font-medium" aria-live="polite">
        {t({
          en: `${counted(changes, 'change')} in ${counted(documents, 'file')}`,
          zh: `${documents} 个配置文件中有 ${changes} 处修改`,
        })}
      </p>
      <ReviewState />
      <span className="flex-1" />
      <Button onClick={() => setAsking(true)}>{t({ en: 'Discard', zh: '放弃' })}</Button>
      <Button kind="primary" onClick={openReview} aria-keyshortcuts="Control+S">
        {t({ en: 'Review', zh: '审阅' })}
      </Button>
      <ConfirmDialog
        open={asking}
        onClose={() => setAsking(false)}
        onConfirm={() => {
          config.discard();
          setAsking(false);
        }}
        title={t({ en: 'Discard the edits', zh: '放弃修改' })}
        action={t({ en: 'Discard', zh: '放弃' })}
      >
        {t({
          en: `Your ${counted(changes, 'unapplied change')} will be lost. The cluster's configuration does not change.`,
          zh: `您尚未应用的 ${changes} 处修改将丢失，集群的配置不受影响。`,
        })}
      </ConfirmDialog>
    </section>
  );
}

function ReviewState() {
  const t = useT();
  const { review, against, checking, failed } = useReview();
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
  if (first)
    return (
      <>
        <Badge tone="failed">{t({ en: 'cannot be applied yet', zh: '暂不能应用' })}</Badge>
        <span className="min-w-60 flex-[9] wrap-anywhere text-[13px]">
          {t(first.message)} {first.remedy ? t(first.remedy) : null}
          {more.length > 0 ? t({ en: ` (and ${more.length} more)`, zh: `（另有 ${more.length} 项）` }) : null}
        </span>
      </>
    );
  const warnings = review.findings.filter((f) => f.severity === 'warning').length;
  const restarts = review.restart.length;
  return (
    <>
      {warnings > 0 ? (
        <Badge tone="attention">
          {t({ en: `${counted(warnings, 'warning')}`, zh: `${warnings} 个警告` })}
        </Badge>
      ) : (
        <Badge tone="running">{t({ en: 'no errors', zh: '无错误' })}</Badge>
      )}
      <span className="text-[13px] text-muted">
        {restarts === 0
          ? t({ en: 'no restart needed', zh: '无需重启' })
          : t({
              en: `${counted(restarts, 'node')} to restart`,
              zh: `${restarts} 个节点需重启`,
            })}
      </span>
    </>
  );
}
