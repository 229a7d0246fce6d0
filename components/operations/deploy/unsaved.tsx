'use client';

import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import { type WizardSlug, wizardSteps } from '@/lib/operations/deploy/wizard-steps';
import { useWizardEdits } from './wizard-edits';

/** A comma-separated list of links to wizard steps, for use in a sentence. */
export function StepLinks({ clusterId, slugs }: { clusterId: string; slugs: WizardSlug[] }) {
  const t = useT();
  return wizardSteps
    .filter(({ slug }) => slugs.includes(slug))
    .map(({ slug, title }, i) => (
      <span key={slug}>
        {i > 0 ? t({ en: ', ', zh: '、' }) : null}
        <Link className="text-accent underline" href={`/clusters/new/${clusterId}/${slug}`}>
          {t(title)}
        </Link>
      </span>
    ));
}

/** Explains that nothing can run on the hosts because a run would miss another step's unsaved edits. */
export function UnsavedNotice({ clusterId, here }: { clusterId: string; here: WizardSlug }) {
  const t = useT();
  const unsaved = useWizardEdits().unsaved.filter((part) => part !== here);
  if (unsaved.length === 0) return null;
  return (
    <Notice kind="warning" title={t({ en: 'You have unsaved changes.', zh: '有尚未保存的修改。' })}>
      {t({
        en: 'Deck uses only saved settings to set up the hosts. First save or discard your changes in:',
        zh: '在主机上执行的操作以已保存的草稿为准，请先保存或放弃以下步骤中的修改：',
      })}{' '}
      <StepLinks clusterId={clusterId} slugs={unsaved} />
    </Notice>
  );
}

/** Replaces a step's state in the step list while it has unsaved edits. */
export function UnsavedMark({ slug, children }: { slug: WizardSlug; children: string }) {
  const t = useT();
  const { unsaved } = useWizardEdits();
  if (!unsaved.some((part) => part === slug)) return children;
  return <span className="font-normal text-xs text-attention">{t({ en: 'not saved', zh: '未保存' })}</span>;
}
