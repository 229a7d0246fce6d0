'use client';

import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { FoldRow } from '@/components/ui/fold-row';
import { HostLabel } from '@/components/ui/host-names';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import type { HostLicence, LicenceFile, StoredLicence } from '@/lib/operations/licence/view';
import { Expiry } from './term-cells';
import { termWords } from './words';

export interface KeptChoice {
  hostId: string;
  dir: string;
  name: string;
}

interface Props {
  hosts: HostLicence[];
  at: number;
  busy: boolean;
  /** Absent for read-only users. */
  onPutBack?: (kept: KeptChoice) => void;
}

function FileCells({ file, at }: { file: LicenceFile; at: number }) {
  const t = useT();
  return (
    <>
      <Td className="font-mono text-xs" title={file.sha256}>
        {file.name} <span className="text-muted">{file.sha256.slice(0, 12)}…</span>
      </Td>
      {file.terms ? (
        <>
          <Td>{file.terms.client}</Td>
          <Td>
            <Expiry last={file.terms.expiration} at={at} />
          </Td>
        </>
      ) : (
        <Td colSpan={2}>{file.error ? t(file.error.text) : ''}</Td>
      )}
    </>
  );
}

function HostRows({ host, at, busy, onPutBack }: { host: HostLicence } & Omit<Props, 'hosts'>) {
  const t = useT();
  const { hostId, address, dir, file, kept, error, differs } = host;
  return (
    <>
      <tr>
        <Td rowSpan={kept.length + 1}>
          <HostLabel address={address} /> <span className="font-mono text-xs text-muted">{dir}/server</span>
        </Td>
        {file ? <FileCells file={file} at={at} /> : <Td colSpan={3}>{error ? t(error.text) : ''}</Td>}
        <Td>
          {error ? (
            <Badge tone="failed">
              {error.code === 'LICENCE-MISSING'
                ? t({ en: 'missing', zh: '缺失' })
                : t({ en: 'not accessible', zh: '无法查看' })}
            </Badge>
          ) : file?.error ? (
            <Badge tone="failed">{t({ en: 'not a licence', zh: '不是授权许可' })}</Badge>
          ) : differs ? (
            <Badge tone="attention">{t({ en: 'differs', zh: '不一致' })}</Badge>
          ) : (
            <Badge tone="running">{t({ en: 'current file', zh: '当前文件' })}</Badge>
          )}
        </Td>
      </tr>
      {kept.map((each) => (
        <tr key={each.name}>
          <FileCells file={each} at={at} />
          <Td>
            <div className="flex items-center gap-2">
              <Badge>{t({ en: 'saved copy', zh: '已保留' })}</Badge>
              {onPutBack && each.terms && each.sha256 !== file?.sha256 ? (
                <Button
                  small
                  busy={busy}
                  aria-label={t({
                    en: `Restore ${each.name} from ${address}…`,
                    zh: `恢复 ${address} 的 ${each.name}…`,
                  })}
                  onClick={() => onPutBack({ hostId, dir, name: each.name })}
                >
                  {t({ en: 'Restore…', zh: '恢复…' })}
                </Button>
              ) : null}
            </div>
          </Td>
        </tr>
      ))}
    </>
  );
}

/** Each host's current licence file and its saved predecessors. */
export function HostLicences({ stored, ...props }: Props & { stored: StoredLicence | undefined }) {
  const t = useT();
  const heads = [
    { en: 'Host', zh: '主机' },
    { en: 'File', zh: '文件' },
    termWords.client,
    termWords.expiration,
    { en: 'State', zh: '状态' },
  ];
  const title = t({ en: 'Files on the hosts', zh: '主机上的文件' });
  const saved = props.hosts.flatMap(({ kept }) => kept).length;
  const faulty = props.hosts.filter(({ error, file }) => error ?? file?.error).length;
  return (
    <FoldRow
      title={title}
      hint={
        <>
          {t({
            en: `${counted(props.hosts.length, 'current file')}, ${saved} saved`,
            zh: `当前文件 ${props.hosts.length} 个，保留的文件 ${saved} 个`,
          })}
          {faulty > 0 ? (
            <Badge tone="failed">
              {t({ en: `${faulty} missing or unreadable`, zh: `${faulty} 个缺失或无法读取` })}
            </Badge>
          ) : null}
        </>
      }
    >
      <Table label={title} heads={heads.map(t)}>
        {props.hosts.map((host) => (
          <HostRows key={`${host.hostId}${host.dir}`} {...props} host={host} />
        ))}
      </Table>
      {stored ? (
        <p className="px-3 py-2">
          {t({ en: 'Recorded in Deck: ', zh: 'Deck 登记：' })}
          {stored.client}, {stored.expiration}{' '}
          <span className="font-mono text-xs text-muted">
            {stored.fileName} · {stored.sha256.slice(0, 12)}…
          </span>
        </p>
      ) : null}
    </FoldRow>
  );
}
