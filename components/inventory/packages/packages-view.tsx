'use client';

import { type ReactNode, useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { Button } from '@/components/ui/button';
import { CopyButton } from '@/components/ui/copy-button';
import { OpeningRow } from '@/components/ui/opening-row';
import { EmptyState, PageHeader, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import type { PackageRow } from '@/lib/inventory/packages/schemas';
import { AddPackageButton, type ForPackages } from './add-package-button';

interface Props extends ForPackages {
  packages: PackageRow[];
  mayOperate: boolean;
}

export function PackagesView({ packages, mayOperate, ...forPackages }: Props): ReactNode {
  const t = useT();
  const [removing, setRemoving] = useState<PackageRow>();
  const { shown, search, footer } = useShortList(packages, {
    search: {
      label: t({ en: 'Search packages', zh: '搜索安装包' }),
      textOf: ({ version, fileName, arch, clusters }) => [version, fileName, arch, ...clusters].join(' '),
    },
  });
  const used = packages.filter(({ clusters }) => clusters.length > 0).length;
  const heads = [
    { en: 'Version', zh: '版本' },
    { en: 'Architecture', zh: '架构' },
    { en: 'From', zh: '来源' },
    { en: 'Size', zh: '大小' },
    { en: 'Clusters', zh: '集群' },
    ...(mayOperate ? [{ en: 'Actions', zh: '操作' }] : []),
  ];
  return (
    <>
      <PageHeader
        title={t({ en: 'Packages', zh: '安装包' })}
        lead={
          packages.length > 0 &&
          t({
            en: `${counted(packages.length, 'package')} for deployments and upgrades, ${used} in use.`,
            zh: `共 ${packages.length} 个安装包可用于部署和升级，其中 ${used} 个正在使用。`,
          })
        }
        actions={
          <>
            {search}
            {mayOperate ? <AddPackageButton {...forPackages} /> : null}
          </>
        }
      />
      <Panel>
        {packages.length === 0 ? (
          <EmptyState title={t({ en: 'No packages yet', zh: '还没有安装包' })}>
            {t({
              en: 'Add a DolphinDB server zip file, a version for the hosts to download, or a container image.',
              zh: '可上传官方 zip 安装包、指定由主机下载的版本，或添加容器镜像。',
            })}
          </EmptyState>
        ) : (
          <Table label={t({ en: 'Packages', zh: '安装包' })} heads={heads.map(t)} stack>
            {shown.map((row) => (
              <Row
                key={row.id}
                row={row}
                columns={heads.length}
                onRemove={mayOperate ? setRemoving : undefined}
              />
            ))}
          </Table>
        )}
        {footer}
      </Panel>
      <RemoveDialog
        row={removing}
        remove={({ id }) => post('deletePackage', { packageId: id })}
        onClose={() => setRemoving(undefined)}
        title={{ en: 'Remove package', zh: '删除安装包' }}
        success={{ en: 'Package removed.', zh: '安装包已删除。' }}
      >
        <p className="font-mono text-sm">{removing?.fileName}</p>
      </RemoveDialog>
    </>
  );
}

interface RowProps {
  row: PackageRow;
  columns: number;
  onRemove: ((row: PackageRow) => void) | undefined;
}

function Row({ row, columns, onRemove }: RowProps): ReactNode {
  const t = useT();
  const title = (
    <>
      <span className="font-medium">{row.version}</span> {row.variant}{' '}
      {row.image ? t({ en: 'image', zh: '镜像' }) : null}
      <span className="ml-2 font-mono text-xs text-muted">{row.fileName}</span>
    </>
  );
  return (
    <OpeningRow title={title} columns={columns} details={<Details row={row} />}>
      <Td>{row.arch || t({ en: 'any', zh: '不限' })}</Td>
      <Td>
        {t(
          row.source === 'upload'
            ? { en: 'uploaded', zh: '已上传' }
            : { en: 'hosts download', zh: '主机下载' },
        )}
      </Td>
      <Td>{row.sizeBytes ? formatBytes(row.sizeBytes) : '–'}</Td>
      <Td className="max-w-48 truncate">{row.clusters.join(', ') || '–'}</Td>
      {onRemove ? (
        <Td>
          <Button
            small
            kind="danger"
            blocked={
              row.clusters.length > 0 &&
              t({ en: 'A cluster uses this package.', zh: '该安装包正被集群使用。' })
            }
            onClick={() => onRemove(row)}
          >
            {t({ en: 'Remove', zh: '删除' })}
          </Button>
        </Td>
      ) : null}
    </OpeningRow>
  );
}

function Details({ row }: { row: PackageRow }): ReactNode {
  const t = useT();
  const { createdAt, createdBy, url, unpackedBytes, sha256, clusters } = row;
  const unpacked = unpackedBytes && formatBytes(unpackedBytes);
  return (
    <>
      <p>
        {t({ en: 'Added:', zh: '添加时间：' })} <Time at={createdAt} /> · {createdBy}
        {unpacked ? ` · ${t({ en: `${unpacked} unpacked`, zh: `解压后 ${unpacked}` })}` : null}
      </p>
      {clusters.length > 1 ? (
        <p>{t({ en: `Used by ${clusters.join(', ')}`, zh: `使用它的集群：${clusters.join('、')}` })}</p>
      ) : null}
      {url ? <p className="break-all font-mono text-xs">{url}</p> : null}
      {sha256 ? (
        <p className="break-all font-mono text-xs">
          SHA-256 {sha256} <CopyButton text={sha256} />
        </p>
      ) : null}
    </>
  );
}
