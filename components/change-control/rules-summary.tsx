import type { ChangeRules } from '@/lib/change-control/policy-schema';
import { freezeLines } from '@/lib/change-control/words';
import { getT } from '@/lib/core/i18n/locale';
import { NextFreeze } from './next-freeze';

/** The change control settings for users who cannot edit them. */
export async function RulesSummary({ rules }: { rules: ChangeRules }) {
  const t = await getT();
  const { timeZone, approval, windows, exceptions } = rules;
  const lines = new Set(freezeLines([...windows, ...exceptions]).map(t));
  return (
    <div className="flex flex-col gap-2 px-4 py-3">
      <p>
        {lines.size > 0
          ? t({ en: `Freeze windows (${timeZone}):`, zh: `冻结时段（${timeZone}）：` })
          : t({ en: 'This cluster has no freeze windows.', zh: '该集群未设置冻结时段。' })}
      </p>
      <ul className="list-disc pl-6 empty:hidden">
        {[...lines].map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      <NextFreeze rules={rules} />
      <p>
        {approval
          ? t({
              en: 'A second user must approve each run that changes this cluster.',
              zh: '修改该集群的任务须经另一位用户批准。',
            })
          : t({ en: 'Runs on this cluster need no approval.', zh: '该集群的任务无需审批。' })}
      </p>
      <p className="text-muted">
        {t({ en: 'Only administrators can change these settings.', zh: '只有管理员可以修改这些设置。' })}
      </p>
    </div>
  );
}
