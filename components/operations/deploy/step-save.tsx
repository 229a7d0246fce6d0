'use client';

import { useRouter } from 'next/navigation';
import { type ReactNode, use, useEffect, useRef, useState } from 'react';
import { focusFirst } from '@/components/form/place-errors';
import { post } from '@/components/form/requests';
import { type Running, useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { useToast } from '@/components/ui/toast';
import type { InputOf } from '@/lib/api/requests';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { BeforeLeaving } from './wizard-edits';

export const alreadyDeployed: Text = { en: 'The cluster is already deployed.', zh: '集群已部署。' };
const overtaken: Text = { en: 'Someone else changed this draft.', zh: '草稿已被他人修改。' };
const invalid: Text = { en: 'A value is missing or invalid.', zh: '有缺失或无效的值。' };
const unchanged: Text = { en: 'No changes.', zh: '没有修改。' };
const fixFirst: Text = { en: 'Fix the errors in this step first.', zh: '请先修正本步骤中的错误。' };

interface Step<V> {
  cluster: ClusterView;
  draft: {
    value: V;
    revision: number;
    isUnsaved: boolean;
    isOvertaken: boolean;
    saved(sent: V, revision: number): void;
  };
  inputOf(value: V): Partial<InputOf<'updateDraft'>>;
  /** The value cannot be saved. */
  isInvalid: boolean;
  /** It can be saved, but not deployed. */
  hasErrors?: boolean;
  /** Its errors are not known yet. */
  isChecking?: boolean;
}

interface StepSave<V> extends Running<V> {
  /** Why the step cannot be saved. */
  why: Text | false;
  save(): void;
}

/** Saves a step, also before “Next step” or “Back” leaves it. A step with errors can only be left backwards. */
export function useStepSave<V>(step: Step<V>): StepSave<V> {
  const { cluster, draft, inputOf, isInvalid, hasErrors, isChecking } = step;
  /** Where “Next step” goes once the check has ended. */
  const [awaited, setAwaited] = useState<string>();
  const t = useT();
  const toast = useToast();
  const router = useRouter();
  const slot = use(BeforeLeaving);
  const next = useRef<string>(undefined);
  const saving = useAction(
    async (sent: V) => {
      const input = { ...inputOf(sent), clusterId: cluster.id, revision: draft.revision };
      draft.saved(sent, await post('updateDraft', input));
    },
    {
      done: () => next.current && router.push(next.current),
      failed() {
        next.current = undefined;
        // The error is shown at the top of the step.
        window.scrollTo(0, 0);
      },
    },
  );
  const fault = (draft.isOvertaken && overtaken) || (isInvalid && invalid);
  const why = cluster.deployed ? alreadyDeployed : fault || (!draft.isUnsaved && unchanged);
  const save = (): void => {
    if (!why && !saving.busy) saving.run(draft.value);
  };
  useEffect(() => {
    slot.current = (href, isOnward) => {
      const waits = isOnward && isChecking && !fault;
      setAwaited(waits ? href : undefined);
      if (waits) return false;
      const obstacle = isOnward && !cluster.deployed && (fault || (hasErrors && fixFirst));
      if (obstacle) {
        toast('error', t(obstacle));
        const wrong = [...document.querySelectorAll<HTMLInputElement>('[aria-invalid=true]')];
        focusFirst([wrong[0]?.name ?? ''], wrong);
      } else if (!why) {
        next.current = href;
        save();
      }
      return !obstacle && Boolean(why);
    };
    if (awaited && !isChecking && slot.current(awaited, true)) router.push(awaited);
    return () => {
      slot.current = undefined;
    };
  });
  return { ...saving, why, save };
}

interface ButtonsProps {
  saving: Pick<StepSave<never>, 'busy' | 'why' | 'save'>;
  /** Absent once the step is saved. */
  verb: Text | false;
  discard: (() => void) | false;
}

export function SaveButtons({ saving: { busy, why, save }, verb, discard }: ButtonsProps): ReactNode {
  const t = useT();
  return (
    <div className="flex flex-wrap gap-2">
      <Button busy={busy} blocked={why && t(why)} onClick={save}>
        {t(verb || { en: 'Saved', zh: '已保存' })}
      </Button>
      {discard ? (
        <Button kind="quiet" onClick={discard}>
          {t({ en: 'Discard changes', zh: '放弃修改' })}
        </Button>
      ) : null}
    </div>
  );
}
