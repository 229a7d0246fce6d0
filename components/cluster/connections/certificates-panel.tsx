'use client';

import { useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { Form } from '@/components/ui/form';
import { OpeningRow } from '@/components/ui/opening-row';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { fingerprintOf, type Transport } from '@/lib/cluster/records/certificate-trust';
import type { CertificateRow } from '@/lib/cluster/records/certificates';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  rows: CertificateRow[];
  mayAccept: boolean;
}

const endOf = (of: Transport | undefined): string =>
  typeof of === 'object' ? (new Date(of.validTo).toJSON()?.slice(0, 10) ?? of.validTo) : '–';

function Details({ of }: { of: Transport | undefined }) {
  const t = useT();
  if (!of) return <>–</>;
  if (of === 'plain') return <>{t({ en: 'None (unencrypted)', zh: '无（明文）' })}</>;
  const until = endOf(of);
  return (
    <>
      <div className="break-words">
        {t({
          en: `${of.subject}, issued by ${of.issuer}, valid until ${until}`,
          zh: `${of.subject}，颁发者 ${of.issuer}，有效期至 ${until}`,
        })}
      </div>
      <code className="break-all text-xs text-muted">{of.fingerprint}</code>
    </>
  );
}

function Status({ row: { trusted, offered } }: { row: CertificateRow }) {
  const t = useT();
  if (offered === 'plain')
    return <Badge tone="failed">{t({ en: 'HTTPS missing', zh: '未使用 HTTPS' })}</Badge>;
  if (offered) return <Badge tone="failed">{t({ en: 'Changed', zh: '已变更' })}</Badge>;
  if (trusted === 'plain') return <Badge tone="attention">{t({ en: 'Unencrypted', zh: '明文' })}</Badge>;
  return (
    <Badge tone="running">
      {t(trusted?.verified ? { en: 'Verified by CA', zh: '已通过 CA 验证' } : { en: 'Pinned', zh: '已固定' })}
    </Badge>
  );
}

interface ReviewProps extends Pick<Props, 'rows'> {
  row: CertificateRow;
  offered: Transport;
  onClose: () => void;
}

function ReviewDialog({ row, offered, rows, onClose }: ReviewProps) {
  const t = useT();
  const { run, busy, error } = useAction('acceptCertificate', {
    success: { en: 'Accepted.', zh: '已接受。' },
    done: onClose,
  });
  const { clusterId } = row;
  const fingerprint = fingerprintOf(offered);
  // Data and compute nodes share their agent's certificate.
  const isAlike = (other: CertificateRow) => other.offered && fingerprintOf(other.offered) === fingerprint;
  const nodes = offered === 'plain' ? [row] : rows.filter(isAlike);
  const names = nodes.map(({ alias }) => alias).join(', ');
  return (
    <Dialog open onClose={onClose} title={t({ en: `Certificate of ${names}`, zh: `${names} 的证书` })}>
      <Form
        className="flex flex-col gap-3"
        onSubmit={() => run({ clusterId, fingerprint, sites: nodes.map(({ site }) => site) })}
      >
        <dl>
          <dt className="font-semibold">{t({ en: 'Previously trusted', zh: '此前信任的证书' })}</dt>
          <dd className="mb-2">
            <Details of={row.trusted} />
          </dd>
          <dt className="font-semibold">{t({ en: 'Presented now', zh: '当前提供的证书' })}</dt>
          <dd>
            <Details of={offered} />
          </dd>
        </dl>
        {offered === 'plain' ? (
          <p>
            {t({
              en: 'Check that enableHTTPS is set, then restart the node. You can also let Deck connect without HTTPS, but Deck then cannot verify the node, and protects only passwords.',
              zh: '请确认已设置 enableHTTPS，然后重启该节点。也可以选择“允许明文登录”，但 Deck 将不经 HTTPS 连接，无法验证节点身份，且只保护密码。',
            })}
          </p>
        ) : (
          <p>
            {t({
              en: 'Someone may be intercepting the connection. On the node’s host, go to the home directory of the controller, agent or standalone server (set by its -home option). Run the command below there. Accept the new certificate only if its fingerprint matches the command’s output.',
              zh: '连接可能被劫持。请登录该节点所在的主机，在控制节点、代理节点或单节点的主目录（由 -home 选项指定）下执行以下命令。仅当输出的指纹与新证书一致时，才接受新证书：',
            })}
            <code className="mt-1 block">openssl x509 -noout -fingerprint -sha256 -in keys/server.crt</code>
          </p>
        )}
        <DialogFooter onClose={onClose} {...(error && { error })}>
          <Button type="submit" busy={busy}>
            {offered === 'plain'
              ? t({ en: 'Allow unencrypted logins', zh: '允许明文登录' })
              : t({ en: 'Accept certificate', zh: '接受证书' })}
          </Button>
        </DialogFooter>
      </Form>
    </Dialog>
  );
}

/** The certificates of a cluster's nodes that serve HTTPS; those that need a decision come first. */
export function CertificatesPanel({ rows, mayAccept }: Props) {
  const t = useT();
  const [reviewed, setReviewed] = useState<CertificateRow>();
  const { shown, search, footer } = useShortList(
    [...rows.filter((row) => row.offered), ...rows.filter((row) => !row.offered)],
    {
      size: 4,
      search: {
        label: t({ en: 'Search certificates', zh: '搜索证书' }),
        textOf: ({ alias, site }) => `${alias} ${site}`,
      },
    },
  );
  const title = t({ en: 'HTTPS certificates', zh: 'HTTPS 证书' });
  const heads = [
    { en: 'Node', zh: '节点' },
    { en: 'Address', zh: '地址' },
    { en: 'Valid until', zh: '有效期至' },
    { en: 'Status', zh: '状态' },
  ];
  const blocked =
    !mayAccept && t({ en: 'Only administrators can accept certificates.', zh: '只有管理员可以接受证书。' });
  return (
    <div id="certificates">
      <Panel title={title} actions={search}>
        <Table label={title} heads={heads.map((head) => t(head))} stack>
          {shown.map((row) => (
            <OpeningRow
              key={row.site}
              title={row.alias}
              columns={heads.length}
              details={<Details of={row.offered ?? row.trusted} />}
            >
              <Td className="font-mono text-sm">{row.site}</Td>
              <Td label={t({ en: 'Valid until', zh: '有效期至' })}>{endOf(row.offered ?? row.trusted)}</Td>
              <Td>
                <div className="flex items-center gap-2 whitespace-nowrap">
                  <Status row={row} />
                  {row.offered ? (
                    <Button small blocked={blocked} onClick={() => setReviewed(row)}>
                      {t({ en: 'Review…', zh: '核对…' })}
                    </Button>
                  ) : null}
                </div>
              </Td>
            </OpeningRow>
          ))}
        </Table>
        {footer}
      </Panel>
      {reviewed?.offered ? (
        <ReviewDialog
          row={reviewed}
          offered={reviewed.offered}
          rows={rows}
          onClose={() => setReviewed(undefined)}
        />
      ) : null}
    </div>
  );
}
