'use client';

import { useRouter } from 'next/navigation';
import { type ComponentProps, useState } from 'react';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { Button } from '@/components/ui/button';
import type { Dialog } from '@/components/ui/dialog';
import { Form } from '@/components/ui/form';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import type { UpgradeMethod } from '@/lib/operations/upgrade/schemas';
import type { UpgradePage } from '@/lib/operations/upgrade/view';
import { MethodField } from './method-field';
import { NewerPackage, type PackageSources } from './newer-package';
import { PackageField } from './package-field';
import { methodNames } from './words';

interface Props {
  view: UpgradePage;
  mayOperate: boolean;
  /** Absent for users who may not add packages. */
  sources: PackageSources | undefined;
}

/** Rendered inline, because there is too much content for a dialog. */
const onPage = ({ title, children }: ComponentProps<typeof Dialog>) => (
  <Panel title={title}>
    <div className="p-4">{children}</div>
  </Panel>
);

const serverStops = {
  en: 'The server stops while Deck backs it up and replaces its binaries.',
  zh: 'Deck 备份并替换程序期间，该节点会停止。',
};

/** One row before and after the check, so that its button keeps the focus. */
function CheckRow({ checked, onChange }: { checked: UpgradeMethod | false; onChange: () => void }) {
  const t = useT();
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
      {checked ? (
        <>
          <p>
            <span className="text-muted">{t({ en: 'Method: ', zh: '升级方式：' })}</span>
            {t(methodNames[checked])}
          </p>
          <Button onClick={onChange}>{t({ en: 'Change', zh: '修改' })}</Button>
        </>
      ) : null}
      <Button type="submit" kind={checked ? 'plain' : 'primary'}>
        {checked ? t({ en: 'Check again', zh: '重新检查' }) : t({ en: 'Check', zh: '检查' })}
      </Button>
      {checked ? null : (
        <p className="text-sm text-muted">
          {t({
            en: 'Nothing changes until you have seen the result and confirmed.',
            zh: '查看检查结果并确认之前，不会做任何改动。',
          })}
        </p>
      )}
    </div>
  );
}

/** Selects the package and method. The result of the checks then takes the form's place. */
export function StartUpgrade({ view, mayOperate, sources }: Props) {
  const t = useT();
  const { controllers } = useCapabilities();
  const router = useRouter();
  const [picked, setPicked] = useState<{ id?: string; method?: UpgradeMethod; wantsToAdd?: true }>({});
  /** How many times this selection has been checked. */
  const [checks, setChecks] = useState(0);
  const fitting = view.packages.filter(({ fits }) => fits);
  const chosen = picked.id
    ? fitting.find(({ id }) => id === picked.id)
    : fitting.find(({ failure }) => !failure);
  const title = t({ en: `Upgrade from ${view.current}`, zh: `从 ${view.current} 升级` });
  const pick = (id?: string): void => {
    setPicked({ id });
    setChecks(0);
  };
  if (fitting.length === 0 || (picked.id && !chosen) || picked.wantsToAdd)
    return (
      <Panel
        title={title}
        actions={
          fitting.length > 0 && (
            <Button small onClick={() => pick(chosen?.id)}>
              {t({ en: 'Back', zh: '返回' })}
            </Button>
          )
        }
      >
        <NewerPackage
          view={view}
          sources={sources}
          isUnfit={view.packages.some(({ id, fits }) => id === picked.id && !fits)}
          done={pick}
        />
      </Panel>
    );

  const packageField = (
    <PackageField
      choices={fitting}
      chosen={chosen}
      disabled={!mayOperate}
      onChange={pick}
      onAdd={sources && (() => setPicked({ id: chosen?.id, wantsToAdd: true }))}
    />
  );
  if (!chosen)
    return (
      // The same elements as below, so that the list keeps the focus after a choice.
      <Panel title={title}>
        <Form className="flex max-w-7xl flex-col gap-4 p-4" onSubmit={() => undefined}>
          {packageField}
        </Form>
      </Panel>
    );

  const { id: packageId, advice } = chosen;
  const method = picked.method ?? advice.method;
  const check = () => {
    // A newer package or other advice must not change what is being reviewed.
    setPicked({ id: packageId, method });
    setChecks(checks + 1);
  };
  const methodField = controllers ? (
    <MethodField
      value={method}
      advice={advice}
      containerized={view.containerized}
      disabled={!mayOperate}
      onChange={(way) => setPicked({ id: packageId, method: way })}
    />
  ) : (
    <p>{t(serverStops)}</p>
  );
  return (
    <>
      <Panel title={checks === 0 && title}>
        <Form className={checks > 0 ? 'px-4 py-2' : 'flex max-w-7xl flex-col gap-4 p-4'} onSubmit={check}>
          {checks > 0 ? null : packageField}
          {checks > 0 ? null : methodField}
          {mayOperate ? <CheckRow checked={checks > 0 && method} onChange={() => setChecks(0)} /> : null}
        </Form>
      </Panel>
      {checks > 0 ? (
        <OperationDialog
          key={checks}
          frame={onPage}
          kind="upgrade"
          input={{ clusterId: view.clusterId, packageId, method }}
          title={t({
            en: `Checks: ${view.current} → ${chosen.label}`,
            zh: `检查：${view.current} → ${chosen.label}`,
          })}
          verb={{ en: `Upgrade to ${chosen.label}`, zh: `升级到 ${chosen.label}` }}
          fix={{
            text: { en: 'Upload plugins…', zh: '上传插件…' },
            onFix: () => router.push(`/clusters/${view.clusterId}/plugins`),
          }}
          onClose={() => setChecks(0)}
        />
      ) : null}
    </>
  );
}
