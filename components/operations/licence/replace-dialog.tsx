'use client';

import { useState } from 'react';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { Radios } from '@/components/ui/radios';
import { useT } from '@/lib/core/i18n/client';
import type { LicenceRow } from '@/lib/inventory/licences/licences';
import type { InputOf } from '@/lib/registry/kinds';
import { ChooseLicence } from './choose-licence';
import { CompareTerms } from './compare-terms';
import { Prediction } from './prediction';

interface Props {
  clusterId: string;
  licences: LicenceRow[];
  /** Id of a stored licence, or empty when one is yet to be chosen. */
  initial: string;
  onClose: () => void;
}

/** The restart options for nodes that need a restart. */
const restarts = {
  rolling: {
    en: 'Rolling restart: restart one node at a time, ending with the leader controller. A high-availability cluster stays available if the number of data nodes is greater than the number of replicas per partition',
    zh: '滚动重启：逐个重启节点，最后重启 leader。若高可用集群的数据节点数多于每个分区的副本数，重启期间集群仍可用',
  },
  full: {
    en: 'Whole cluster: stop all nodes, then start them in the correct order',
    zh: '整体重启：按安全顺序停止并重新启动整个集群',
  },
};

/** Selects a licence, shows how each node would handle it, and starts the run. Mount it to open it. */
export function ReplaceDialog({ clusterId, licences, initial, onClose }: Props) {
  const t = useT();
  const [licenceId, setLicenceId] = useState(initial);
  const [restart, setRestart] = useState<InputOf<'licence'>['restart']>('rolling');
  return (
    <OperationDialog
      kind="licence"
      input={licenceId ? { clusterId, licenceId, restart } : undefined}
      title={t({ en: 'Replace the licence', zh: '更换授权许可' })}
      verb={{ en: 'Replace', zh: '更换' }}
      form={<ChooseLicence licences={licences} chosen={licenceId} onChoose={setLicenceId} />}
      onClose={onClose}
    >
      {({ candidate, running, prediction, canRoll }) => (
        <>
          <CompareTerms candidate={candidate} {...(running && { running })} />
          <Prediction nodes={prediction.nodes} />
          {canRoll && prediction.nodes.some(({ way }) => way === 'restart') ? (
            <fieldset className="flex flex-col gap-1">
              <legend className="mb-1 font-medium">{t({ en: 'Restart', zh: '重启方式' })}</legend>
              <Radios name="restart" words={restarts} value={restart} onChange={setRestart} />
            </fieldset>
          ) : null}
        </>
      )}
    </OperationDialog>
  );
}
