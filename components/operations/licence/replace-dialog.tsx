'use client';

import { useFields } from '@/components/form/use-fields';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { FieldGroup } from '@/components/ui/field';
import { Radios } from '@/components/ui/radios';
import { useT } from '@/lib/core/i18n/client';
import type { LicenceRow } from '@/lib/inventory/licences/licences';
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
  // No value can be wrong.
  const form = useFields({ licenceId: initial, restart: 'rolling' as keyof typeof restarts });
  const { licenceId, restart } = form.values;
  return (
    <OperationDialog
      kind="licence"
      input={licenceId ? { clusterId, licenceId, restart } : undefined}
      title={t({ en: 'Replace the licence', zh: '更换授权许可' })}
      verb={{ en: 'Replace', zh: '更换' }}
      fields={form}
      form={(shown) => (
        <>
          <ChooseLicence licences={licences} {...form.field('licenceId')} />
          {shown?.canRoll && shown.prediction.nodes.some(({ way }) => way === 'restart') ? (
            <FieldGroup {...form.group('restart')} label={{ en: 'Restart', zh: '重启方式' }}>
              <Radios
                name="restart"
                words={restarts}
                value={restart}
                onChange={(next) => form.set({ restart: next })}
              />
            </FieldGroup>
          ) : null}
        </>
      )}
      onClose={onClose}
    >
      {({ candidate, running, prediction }) => (
        <>
          <CompareTerms candidate={candidate} {...(running && { running })} />
          <Prediction nodes={prediction.nodes} />
        </>
      )}
    </OperationDialog>
  );
}
