'use client';

import { RefreshCw } from 'lucide-react';
import { useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { shownError, unanswered, useRequest } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { lazily } from '@/components/ui/lazily';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { Spinner } from '@/components/ui/spinner';
import { useT, useZone } from '@/lib/core/i18n/client';
import { licenceDaysLeft, SOON_DAYS } from '@/lib/core/time/licence-days';
import type { LicenceRow } from '@/lib/inventory/licences/licences';
import { Findings } from './findings';
import { HostLicences, type KeptChoice } from './host-licences';
import { NodeLicences } from './node-licences';
import { Terms } from './terms';

const ReplaceDialog = lazily(async () => ({ default: (await import('./replace-dialog')).ReplaceDialog }));

interface Props {
  clusterId: string;
  mayOperate: boolean;
  licences: LicenceRow[];
}

/** A cluster's licences: those loaded by nodes, those stored on hosts, and their replacement. */
export function LicencePage({ clusterId, mayOperate, licences }: Props) {
  const t = useT();
  const zone = useZone();
  // A licence id, or '' for one that is yet to be chosen.
  const [chosen, setChosen] = useState<string>();
  const { data, error, isFetching, refetch } = useRequest('getLicenceFiles', { clusterId }, { retry: 0 });
  const keeping = useAction('storeKeptLicence', { done: ({ licenceId }) => setChosen(licenceId) });
  const terms = data?.nodes.find(({ loaded, differs }) => loaded && !differs)?.loaded;
  const daysLeft = data && terms && licenceDaysLeft(terms.expiration, new Date(data.at), zone);
  return (
    <div className="flex flex-col gap-3">
      <Panel
        title={t({ en: 'Licence', zh: '授权许可' })}
        actions={
          <>
            {mayOperate ? (
              <Button small kind="primary" onClick={() => setChosen('')}>
                {t({ en: 'Replace…', zh: '更换…' })}
              </Button>
            ) : null}
            <Button small busy={isFetching} onClick={() => refetch()}>
              <RefreshCw aria-hidden className="size-3.5" />
              {t({ en: 'Refresh', zh: '重新查看' })}
            </Button>
          </>
        }
      >
        <div className="flex flex-col gap-2 px-4 py-3">
          {data && terms ? <Terms terms={terms} at={data.at} /> : null}
          {data && !terms ? (
            <p>
              {t({
                en: 'No node responded, so Deck can show only the files on the hosts.',
                zh: '没有节点应答，因此只能显示主机上的文件。',
              })}
            </p>
          ) : null}
          {daysLeft !== undefined && daysLeft <= SOON_DAYS ? (
            <Notice kind="warning">
              {t({
                en: 'Running nodes shut down 15 days after their licence expires. A node cannot start without a valid licence.',
                zh: '授权许可到期后，运行中的节点可继续运行 15 天，随后自动退出；没有有效的授权许可，节点无法启动。',
              })}
            </Notice>
          ) : null}
          {error ? <ErrorNotice error={shownError(error, unanswered)} /> : null}
          <ErrorNotice error={keeping.error} />
          {!data && isFetching ? (
            <Spinner label={t({ en: 'Checking nodes and hosts…', zh: '正在查询节点和主机…' })} />
          ) : null}
          {data ? <Findings data={data} {...(mayOperate && { onAgain: setChosen })} /> : null}
        </div>
        {data ? (
          <div className="divide-y divide-line border-line border-t">
            <NodeLicences nodes={data.nodes} at={data.at} />
            <HostLicences
              hosts={data.hosts}
              stored={data.stored}
              at={data.at}
              busy={keeping.busy}
              {...(mayOperate && {
                onPutBack: (kept: KeptChoice) => keeping.run({ clusterId, ...kept }),
              })}
            />
          </div>
        ) : null}
      </Panel>
      {chosen !== undefined ? (
        <ReplaceDialog
          clusterId={clusterId}
          licences={licences}
          initial={chosen}
          onClose={() => setChosen(undefined)}
        />
      ) : null}
    </div>
  );
}
