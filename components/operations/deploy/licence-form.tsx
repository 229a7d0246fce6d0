'use client';

import { useAction } from '@/components/form/use-action';
import { useLicenceUpload } from '@/components/operations/licence/use-licence-upload';
import { Badge } from '@/components/ui/badge';
import { Button, buttonClass } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FindingList } from '@/components/ui/finding-list';
import { Link } from '@/components/ui/link';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import type { Finding } from '@/lib/core/findings/finding';
import { useT } from '@/lib/core/i18n/client';
import type { LicenceRow } from '@/lib/inventory/licences/licences';
import type { Licence } from '@/lib/inventory/licences/parse';

interface Props {
  cluster: ClusterView;
  licences: LicenceRow[];
  /** The licence inside the draft's package. */
  offered: Licence | undefined;
  findings: Finding[];
}

export function LicenceForm({ cluster, licences, offered, findings }: Props) {
  const t = useT();
  const choosing = useAction('updateDraft');
  const choose = (licenceId: string | undefined) =>
    choosing.run({
      clusterId: cluster.id,
      revision: cluster.revision,
      ...(licenceId ? { licenceId } : { packageLicence: true }),
    });
  const rows: Row[] =
    offered && !licences.some(({ sha256 }) => sha256 === offered.sha256)
      ? [
          {
            ...offered,
            fileName: '',
            maxCores: offered.maxCoresPerNode,
            maxMemoryGb: offered.maxMemoryPerNodeGb,
          },
          ...licences,
        ]
      : licences.filter(({ id }) => !cluster.deployed || id === cluster.licenceId);
  const upload = useLicenceUpload(choose, true);
  return (
    <Panel
      title={t({ en: 'Licences', zh: '授权许可' })}
      actions={
        cluster.deployed ? (
          <Link className={buttonClass('plain', true)} href={`/clusters/${cluster.id}/licence`}>
            {t({ en: 'Replace the licence…', zh: '更换授权许可…' })}
          </Link>
        ) : (
          upload.button
        )
      }
    >
      {upload.input}
      <div className="flex flex-col gap-2 p-4 empty:hidden">
        <ErrorNotice error={upload.error} />
        <ErrorNotice error={choosing.error} />
      </div>
      {rows.length === 0 ? (
        <EmptyState title={t({ en: 'No licence yet', zh: '还没有授权许可文件' })} />
      ) : (
        <LicenceTable
          licences={rows}
          inPackage={offered?.sha256}
          chosen={cluster.licenceId}
          isFaulty={findings.some(({ severity }) => severity === 'error')}
          busy={choosing.busy}
          onChoose={choose}
        />
      )}
      {findings.length > 0 ? <FindingList findings={findings} /> : null}
    </Panel>
  );
}

/** The package's licence has no id until it is first used. */
type Row = Omit<LicenceRow, 'id'> & { id?: string };

interface LicenceTableProps {
  licences: Row[];
  /** The hash of the package's licence. */
  inPackage: string | undefined;
  chosen: string | undefined;
  /** The chosen licence does not allow the deployment. */
  isFaulty: boolean;
  busy: boolean;
  onChoose: (id: string | undefined) => void;
}

const SHOWN = 10;

const limit = (value: number): string => (value > 0 ? String(value) : '∞');

function LicenceTable({ licences, inPackage, chosen, isFaulty, busy, onChoose }: LicenceTableProps) {
  const t = useT();
  const heads = [
    { en: 'Client', zh: '客户名称' },
    { en: 'Limits', zh: '限额' },
    { en: 'Expires', zh: '到期日' },
    { en: 'Choice', zh: '选择' },
  ];
  // The chosen one stays in sight.
  const far = licences.slice(SHOWN).filter(({ id }) => id && id === chosen);
  const { shown, footer } = useShortList([...far, ...licences.filter((each) => !far.includes(each))], {
    size: SHOWN,
  });
  return (
    <>
      <Table label={t({ en: 'Licences', zh: '授权许可' })} heads={heads.map((head) => t(head))}>
        {shown.map(({ id, sha256, client, kind, fileName, expiration, maxNodes, maxCores, maxMemoryGb }) => (
          <tr key={sha256}>
            <Td>
              {client}
              <p className="wrap-anywhere text-xs text-muted" title={`SHA-256 ${sha256}`}>
                {t(
                  kind === 'community'
                    ? { en: 'community', zh: '社区版' }
                    : { en: 'enterprise', zh: '企业版' },
                )}
                {' · '}
                {sha256 === inPackage ? t({ en: 'included in the package', zh: '安装包自带' }) : fileName}
              </p>
            </Td>
            <Td>
              {t({
                en: maxNodes === 1 ? '1 node' : `${limit(maxNodes)} nodes`,
                zh: `${limit(maxNodes)} 个节点`,
              })}
              <p className="text-xs text-muted">
                {t({
                  en: `${limit(maxCores)} cores and ${limit(maxMemoryGb)} GB each`,
                  zh: `每节点 ${limit(maxCores)} 核、${limit(maxMemoryGb)} GB`,
                })}
              </p>
            </Td>
            <Td className="whitespace-nowrap">{expiration}</Td>
            <Td>
              {id && id === chosen ? (
                <Badge tone={isFaulty ? 'failed' : 'running'}>{t({ en: 'chosen', zh: '已选择' })}</Badge>
              ) : (
                <Button small busy={busy} onClick={() => onChoose(id)}>
                  {t({ en: 'Use this', zh: '使用' })}
                </Button>
              )}
            </Td>
          </tr>
        ))}
      </Table>
      {footer}
    </>
  );
}
