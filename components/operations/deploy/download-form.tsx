'use client';

import { dequal } from 'dequal/lite';
import { useMemo, useState } from 'react';
import { useFields } from '@/components/form/use-fields';
import { HostChoice } from '@/components/inventory/hosts/host-choice';
import { NewHostButton } from '@/components/inventory/hosts/new-host';
import { useCorrections } from '@/components/inventory/hosts/use-corrections';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FieldError, TextField } from '@/components/ui/field';
import { Fold } from '@/components/ui/fold';
import { Form, PlaceContext } from '@/components/ui/form';
import { Panel } from '@/components/ui/panel';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import { useT } from '@/lib/core/i18n/client';
import { nodesOn } from '@/lib/core/topology/nodes';
import type { CredentialChoice } from '@/lib/inventory/hosts/credential-schemas';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import type { PackageRow } from '@/lib/inventory/packages/schemas';
import { type DownloadChoice, type Stored, withProposed } from '@/lib/operations/deploy/wizard-edits';
import { type ForPackages, PackagePanel } from './package-panel';
import { StaleDraftNotice } from './stale-draft-notice';
import { SaveButtons, useStepSave } from './step-save';
import { useDraftPart } from './wizard-edits';

interface Props extends ForPackages {
  cluster: ClusterView;
  packages: PackageRow[];
  hosts: HostRow[];
  credentials: CredentialChoice[];
}

const dirPattern = /^(\/[A-Za-z0-9._-]+)+\/?$/;
const dirRule = {
  en: 'Use an absolute path with only letters, digits, dots, dashes and underscores. DolphinDB does not start if the path has spaces or non-ASCII characters.',
  zh: '须为绝对路径，仅含字母、数字、点、短横线和下划线：含空格或中文字符会导致 DolphinDB 无法启动。',
};

const withoutSlash = (choice: DownloadChoice): DownloadChoice => ({
  ...choice,
  installDir: choice.installDir.replace(/\/$/, ''),
});

/** The draft's first step as stored and as edited in this tab. */
function useChoice({ cluster, packages }: Pick<Props, 'cluster' | 'packages'>) {
  /** Whether nodes are to run in containers, while no package or image is selected. */
  const [wantsContainers, setWantsContainers] = useState(false);
  const newest = (image: boolean) => packages.find((each) => each.image === image)?.id;
  const stored = useMemo(
    (): Stored<'download'> => ({
      revision: cluster.revision,
      value: {
        packageId: cluster.packageId ?? '',
        installDir: cluster.installDir,
        hostIds: cluster.hostList.map((h) => h.id),
      },
    }),
    [cluster],
  );
  const draft = useDraftPart('download', stored);
  const proposed = newest(wantsContainers);
  const value = withProposed(draft.value, proposed);
  const change = (part: Partial<DownloadChoice>) =>
    draft.alter((before) => ({ ...withProposed(before, proposed), ...part }));
  return {
    ...draft,
    value,
    change,
    saved(sent: DownloadChoice, revision: number) {
      draft.saved(withoutSlash(sent), revision);
      draft.alter(withoutSlash);
    },
    inContainers: packages.find(({ id }) => id === value.packageId)?.image ?? wantsContainers,
    runIn(containers: boolean) {
      setWantsContainers(containers);
      change({ packageId: newest(containers) ?? '' });
    },
    isEdited: draft.isUnsaved,
    // A package that is only a suggested default must be saved too.
    isUnsaved: draft.isUnsaved || !dequal(value, draft.value),
  };
}

export function DownloadForm({ cluster, packages, hosts, credentials, ...forPackages }: Props) {
  const t = useT();
  const draft = useChoice({ cluster, packages });
  const { change, inContainers } = draft;
  const { packageId, installDir, hostIds } = draft.value;
  const corrections = useCorrections({ credentials, draftId: cluster.id });
  // The tab keeps the values, so that they outlast this page.
  const form = useFields({ installDir });
  const badDir = !dirPattern.test(installDir);
  const saving = useStepSave({
    cluster,
    draft,
    inputOf: (choice) => ({
      ...withoutSlash(choice),
      packageId: choice.packageId || undefined,
      wizard: true,
    }),
    isInvalid: badDir || hostIds.length === 0 || (inContainers && !packageId),
  });
  return (
    <>
      {draft.isOvertaken ? <StaleDraftNotice keep={draft.keep} discard={draft.discard} /> : null}
      <PlaceContext value={form.place}>
        <ErrorNotice error={saving.error} />
      </PlaceContext>
      <PackagePanel
        {...forPackages}
        isFixed={cluster.deployed}
        packages={packages}
        inContainers={inContainers}
        onRunIn={draft.runIn}
        chosen={packageId}
        onChoose={(id) => change({ packageId: id })}
        onAdded={(id) => {
          change({ packageId: id });
          if (!draft.isEdited) saving.run({ ...draft.value, packageId: id });
        }}
      />
      <Panel title={t({ en: 'Location', zh: '安装位置' })}>
        <Form form={form} className="flex flex-col gap-4 p-4" onSubmit={saving.save}>
          <TextField
            {...form.group('installDir')}
            {...(badDir && { error: dirRule })}
            className="max-w-xl"
            mono
            disabled={cluster.deployed}
            label={{ en: 'Installation directory on every host', zh: '每台主机的安装目录' }}
            value={installDir}
            onChange={(e) => {
              saving.clear();
              change({ installDir: e.target.value });
            }}
            help={
              inContainers
                ? {
                    en: 'This directory on the host holds compose.yaml, config files, data and logs. It has the same path inside the containers.',
                    zh: 'compose.yaml、配置、数据和日志均位于该目录，容器内路径与主机一致。',
                  }
                : {
                    en: 'Deck unpacks the package into server/ under this directory.',
                    zh: '安装包将解压到该目录下的 server/。',
                  }
            }
          />
          <Fold
            title={t({ en: 'Change the hosts', zh: '更改主机' })}
            hint={t({ en: `${hostIds.length} selected`, zh: `已选 ${hostIds.length} 台` })}
            open={hosts.some(
              ({ id, lastError }) => lastError && cluster.hostList.some((own) => own.id === id),
            )}
          >
            <HostChoice
              hosts={hosts}
              chosen={hostIds}
              disabled={cluster.deployed}
              noteOf={({ address, nodeAddress = address }) =>
                nodesOn(cluster.spec, nodeAddress)
                  .map(({ alias }) => alias)
                  .join(', ')
              }
              onChange={(ids) => change({ hostIds: ids })}
              buttons={cluster.deployed || draft.isEdited ? undefined : corrections.buttons}
            />
            {cluster.deployed ? null : (
              <NewHostButton
                onAdded={(added) => change({ hostIds: [...hostIds, ...added.map(({ id }) => id)] })}
              />
            )}
          </Fold>
          <FieldError
            error={hostIds.length === 0 && { en: 'Select at least one host.', zh: '请至少选择一台主机。' }}
          />
          <SaveButtons
            saving={saving}
            verb={draft.isUnsaved && { en: 'Save', zh: '保存' }}
            discard={draft.isEdited && draft.discard}
          />
        </Form>
      </Panel>
      {corrections.dialogs}
    </>
  );
}
