'use client';

import { useMemo } from 'react';
import { useCheck } from '@/components/form/use-request';
import { useSettled } from '@/components/form/use-settled';
import { LayoutPicture } from '@/components/monitoring/picture/layout-picture';
import { Badge } from '@/components/ui/badge';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FindingList } from '@/components/ui/finding-list';
import { lazily } from '@/components/ui/lazily';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import { mergeFindings } from '@/lib/core/findings/merge-findings';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { specProblems } from '@/lib/core/topology/check';
import type { DraftCheck } from '@/lib/operations/deploy/check-draft';
import type { Stored } from '@/lib/operations/deploy/wizard-edits';
import { SettingsEditor } from './settings-editor';
import { alreadyDeployed, SaveButtons, useStepSave } from './step-save';
import { useDraftPart } from './wizard-edits';

// Loaded on demand, to keep the page within its size limit.
const AdviceList = lazily(async () => ({ default: (await import('./advice-list')).AdviceList }));
const FilePreview = lazily(async () => ({ default: (await import('./file-preview')).FilePreview }));
const LayoutChoice = lazily(async () => ({ default: (await import('./layout-choice')).LayoutChoice }));
const TopologyEditor = lazily(async () => ({ default: (await import('./topology-editor')).TopologyEditor }));
const OvertakenNotice = lazily(async () => ({
  default: (await import('./stale-draft-notice')).StaleDraftNotice,
}));

interface Props {
  cluster: ClusterView;
  initialCheck: DraftCheck;
}

/** The paths of the fields under “Edit nodes and ports”, which show their own errors. */
const AT_FIELD = /^(nodes\.\d+\.(alias|port)|hosts\.\d+\.publicName)$/;
const wrongFields = {
  path: '',
  text: {
    en: 'Correct the marked fields under “Edit nodes and ports”.',
    zh: '请修正“编辑节点和端口”中标出的字段。',
  },
};

export function ConfigurationEditor({ cluster, initialCheck }: Props) {
  const t = useT();
  const stored = useMemo(
    (): Stored<'configuration'> => ({ revision: cluster.revision, value: cluster.spec }),
    [cluster],
  );
  const draft = useDraftPart('configuration', stored);
  const { value: spec, change, isUnsaved } = draft;
  const problems = useMemo(() => specProblems(spec), [spec]);
  const isMistyped = problems.some(({ path }) => AT_FIELD.test(path));
  const isStored = spec === cluster.spec;
  const settled = useSettled({ clusterId: cluster.id, spec });
  const checked = useCheck('lintDraft', isStored || isMistyped ? undefined : settled, {
    placeholderData: (previous) => previous ?? initialCheck,
    // Nothing here is ticked, so it may follow a change of the licence or the package.
    meta: {},
  });
  const shown = (!isStored && checked.data) || initialCheck;
  const busy = !isStored && !isMistyped && (checked.isPlaceholderData || checked.isFetching);
  const saving = useStepSave({
    cluster,
    draft,
    inputOf: (edited) => ({ spec: edited }),
    isInvalid: problems.length > 0,
    isChecking: busy,
    hasErrors: !checked.isError && shown.findings.some(({ severity }) => severity === 'error'),
  });
  const moveToFreePorts = async (): Promise<void> => {
    const { withoutClashes } = await import('@/lib/core/topology/claims');
    change({ ...spec, nodes: withoutClashes(spec.nodes, shown.claims) });
  };
  const locked = { disabled: cluster.deployed, title: cluster.deployed ? t(alreadyDeployed) : undefined };
  return (
    <div className="grid grid-cols-1 gap-4 xl:grid-cols-[minmax(0,1fr)_21rem]">
      <div className="flex min-w-0 flex-col gap-4">
        {draft.isOvertaken ? <OvertakenNotice keep={draft.keep} discard={draft.discard} /> : null}
        <Panel title={t({ en: 'Topology', zh: '拓扑' })}>
          <fieldset {...locked} className="px-4 pt-4">
            <LayoutChoice spec={spec} check={shown} onChange={change} />
          </fieldset>
          <LayoutPicture spec={spec} note={({ alias }) => shown.memory[alias]} />
          <details>
            <summary className="cursor-pointer px-4 py-2 font-medium">
              {t({ en: 'Edit nodes and ports', zh: '编辑节点和端口' })}
            </summary>
            <fieldset {...locked} className="min-w-0">
              <TopologyEditor spec={spec} claims={shown.claims} problems={problems} onChange={change} />
            </fieldset>
          </details>
        </Panel>
        <SettingsEditor spec={spec} marks={shown.marks} isReadOnly={cluster.deployed} onChange={change} />
        <FilePreview files={shown.files} expansions={shown.expansions} />
      </div>
      <aside
        className="flex flex-col gap-3 max-xl:order-first xl:sticky xl:top-4 xl:max-h-[calc(100vh-6rem)] xl:self-start xl:overflow-auto"
        aria-label={t({ en: 'Checks', zh: '检查' })}
      >
        <ErrorNotice error={saving.error} />
        <SaveButtons
          saving={saving}
          verb={isUnsaved && { en: 'Save configuration', zh: '保存配置' }}
          discard={isUnsaved && draft.discard}
        />
        {cluster.deployed ? null : <AdviceList advice={shown.advice} spec={spec} onChange={change} />}
        <Findings
          check={
            isMistyped ? { findings: [], problems: [wrongFields] } : { findings: shown.findings, problems }
          }
          busy={busy}
          failed={checked.isError}
          {...(!cluster.deployed && { moveToFreePorts })}
        />
      </aside>
    </div>
  );
}

interface FindingsProps {
  check: Pick<DraftCheck, 'findings' | 'problems'>;
  busy: boolean;
  failed: boolean;
  moveToFreePorts?: () => void;
}

function Findings({ check, busy, failed, moveToFreePorts }: FindingsProps) {
  const { problems } = check;
  const findings = mergeFindings(check.findings);
  const t = useT();
  const errors = findings.filter((f) => f.severity === 'error').length + problems.length;
  return (
    <Panel
      title={
        <span className="flex items-center gap-2" aria-live="polite">
          {t({ en: 'Findings', zh: '检查结果' })}
          <Badge tone={errors > 0 ? 'failed' : busy ? 'starting' : 'running'}>
            {errors > 0
              ? t({ en: counted(errors, 'error'), zh: `${errors} 个错误` })
              : busy
                ? t({ en: 'checking', zh: '检查中' })
                : t({ en: 'no errors', zh: '无错误' })}
          </Badge>
        </span>
      }
    >
      {failed ? (
        <Notice kind="warning">
          {t({
            en: 'Deck could not check your latest edits, so the results below may be out of date.',
            zh: 'Deck 未能检查您最新的修改，下方结果可能已过时。',
          })}
        </Notice>
      ) : null}
      {problems.map((problem) => (
        <div key={problem.path} className="p-3">
          <Notice kind="error" title={t(problem.text)}>
            <span className="font-mono text-xs">{problem.path}</span>
          </Notice>
        </div>
      ))}
      {findings.length === 0 && problems.length === 0 && !busy && !failed ? (
        <p className="p-3 text-muted">{t({ en: 'No issues found.', zh: '没有问题。' })}</p>
      ) : null}
      <FindingList findings={findings} {...(moveToFreePorts && { onFix: moveToFreePorts })} />
    </Panel>
  );
}
