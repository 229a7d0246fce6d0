'use client';

import { useState } from 'react';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { CheckboxField } from '@/components/ui/field';
import { FindingList } from '@/components/ui/finding-list';
import { Table, Td, Th } from '@/components/ui/table';
import { useT } from '@/lib/i18n/client';
import type { SetupView } from '@/lib/operations/nodes/schemas';
import type { NodesWish } from '@/lib/topology/change-nodes';
import { changeFindings, forbidsPart } from '@/lib/topology/change-nodes-findings';
import { withMoves } from '@/lib/topology/change-nodes-moves';
import { placesOf, targetsOf } from './places';

interface Props {
  view: SetupView;
  wish: NodesWish;
  selected: string[];
  onClose: () => void;
  onMove: (wish: NodesWish) => void;
}

/** Puts chosen nodes on other hosts, with everything that they keep. */
export default function MoveDialog({ view, wish, selected, onClose, onMove }: Props) {
  const t = useT();
  const hosts = placesOf(view, wish);
  const [chosen, setChosen] = useState<string[]>([]);
  const targets = targetsOf(view, wish, chosen);
  const wished = withMoves(view.spec, wish, { aliases: selected, hosts: targets });
  const changed = wished.add.filter((node) => !wish.add.includes(node));
  const facts = { claims: view.claims, ...(view.maxNodes && { maxNodes: view.maxNodes }) };
  const findings = changed.length > 0 ? changeFindings(view.spec, wished, facts) : [];
  const toggle = (address: string) =>
    setChosen((now) => (now.includes(address) ? now.filter((each) => each !== address) : [...now, address]));
  return (
    <Dialog
      open
      wide
      onClose={onClose}
      title={t({ en: 'Move nodes to other hosts', zh: '将节点迁移到其他主机' })}
    >
      <div className="flex flex-col gap-4">
        <p>
          {t({
            en: 'Nodes move with their data and keep their names, and their ports where these are free. The whole cluster is stopped meanwhile.',
            zh: '节点连同数据一起迁移，名称不变，端口未被占用时也不变；期间整个集群停止服务。',
          })}
        </p>
        <fieldset className="flex flex-wrap gap-x-5 gap-y-1">
          <legend className="mb-1 font-medium">
            {t({ en: 'To these hosts, one after the other', zh: '依次迁移到以下主机' })}
          </legend>
          {hosts.map(({ name, address, problem }) => (
            <CheckboxField
              key={address}
              checked={chosen.includes(address)}
              disabled={problem !== undefined}
              onChange={() => toggle(address)}
            >
              {name} <span className="font-mono text-[13px] text-muted">{address}</span>
              {problem ? <span className="text-muted"> ({t(problem)})</span> : null}
            </CheckboxField>
          ))}
        </fieldset>
        {changed.length > 0 ? (
          <Table label={t({ en: 'Nodes and their new hosts', zh: '节点及其新主机' })}>
            <thead>
              <tr>
                <Th>{t({ en: 'Alias', zh: '别名' })}</Th>
                <Th>{t({ en: 'From', zh: '原主机' })}</Th>
                <Th>{t({ en: 'To', zh: '新主机' })}</Th>
              </tr>
            </thead>
            <tbody>
              {changed.map(({ alias, host, port }) => (
                <tr key={alias}>
                  <Td className="font-mono text-[13px]">{alias}</Td>
                  <Td className="font-mono text-[13px]">
                    {view.spec.nodes.find((node) => node.alias === alias)?.host ??
                      t({ en: 'new', zh: '新增' })}
                  </Td>
                  <Td className="font-mono text-[13px]">
                    {host}:{port}
                  </Td>
                </tr>
              ))}
            </tbody>
          </Table>
        ) : (
          <p className="text-muted">
            {t({ en: 'Choose at least one other host.', zh: '请至少选择一台其他主机。' })}
          </p>
        )}
        <div aria-live="polite">
          <FindingList findings={findings} />
        </div>
        <DialogFooter onClose={onClose}>
          <Button
            kind="primary"
            blocked={
              (changed.length === 0 || forbidsPart(findings)) &&
              t({ en: 'Choose a new place and fix any errors.', zh: '请选择新位置并修正错误。' })
            }
            onClick={() => onMove(wished)}
          >
            {t({ en: 'Add to pending changes', zh: '加入变更' })}
          </Button>
        </DialogFooter>
      </div>
    </Dialog>
  );
}
