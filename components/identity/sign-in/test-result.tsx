'use client';

import { CheckCircle2, Plus } from 'lucide-react';
import { FindingList } from '@/components/ui/finding-list';
import { IconButton } from '@/components/ui/icon-button';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import type { TestReport } from '@/lib/identity/sign-in/report';

export function TestResult({ report, addGroup }: { report: TestReport; addGroup: (group: string) => void }) {
  const t = useT();
  const { passed, findings, groups } = report;
  const failed = findings.some(({ severity }) => severity === 'error');
  return (
    <Panel
      title={
        failed ? t({ en: 'The test failed', zh: '测试未通过' }) : t({ en: 'The test passed', zh: '测试通过' })
      }
    >
      {passed.length > 0 ? (
        <ul className="flex flex-col gap-1 px-4 py-2">
          {passed.map((text) => (
            <li key={text.en} className="flex gap-2">
              <CheckCircle2 aria-hidden className="mt-0.5 size-4 shrink-0 text-running" />
              <span className="min-w-0 break-words">{t(text)}</span>
            </li>
          ))}
        </ul>
      ) : null}
      <FindingList findings={findings} />
      {groups ? (
        <div className="border-line border-t px-4 py-2">
          <p className="font-medium">
            {t({ en: `Groups of this user: ${groups.length}`, zh: `该用户所属的组：${groups.length} 个` })}
          </p>
          <ul className="max-h-60 overflow-y-auto font-mono text-sm">
            {groups.map((group) => (
              <li key={group} className="flex items-center gap-1 break-all">
                <IconButton
                  icon={Plus}
                  label={t({ en: `Give ${group} a role`, zh: `为 ${group} 分配角色` })}
                  onClick={() => addGroup(group)}
                />
                {group}
              </li>
            ))}
          </ul>
        </div>
      ) : null}
    </Panel>
  );
}
