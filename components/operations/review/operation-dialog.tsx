'use client';

import type { ReactNode } from 'react';
import type { InputOf, Kind, ShownOf } from '@/lib/registry/kinds';
import { DryRun } from './dry-run';
import ReviewDialog, { type ReviewProps } from './review-dialog';

interface Props<K extends Kind> extends ReviewProps<ShownOf<K>> {
  kind: K;
  /** Absent while a choice is still missing. */
  input: InputOf<K> | undefined;
  /** Extra input that does not affect the plan, such as a password. It may depend on the review. */
  aside?: Partial<InputOf<K>> | ((shown?: ShownOf<K>) => Partial<InputOf<K>>);
}

/** Reviews and starts an operation. Mount it to open it. */
export function OperationDialog<K extends Kind>({ kind, input, aside, tools, ...rest }: Props<K>): ReactNode {
  const request = input && { kind, input: input as { clusterId: string } };
  return (
    <ReviewDialog
      {...rest}
      name="startOperation"
      clusterId={request?.input.clusterId}
      request={request}
      more={(shown) => ({
        input: { ...input, ...(typeof aside === 'function' ? aside(shown as ShownOf<K>) : aside) },
      })}
      tools={request && <DryRun name="dryRunOperation" input={request} tools={tools} />}
    />
  );
}
