'use client';

import {
  createContext,
  type ReactNode,
  type RefObject,
  useCallback,
  useContext,
  useEffect,
  useRef,
} from 'react';
import { useTabState } from '@/components/form/use-tab-state';
import type { DeployOptions } from '@/lib/operations/deploy/options/schema';
import {
  afterSave,
  type EditedPart,
  isOvertaken,
  noEdits,
  rebasedPart,
  type Stored,
  settledPart,
  unsavedParts,
  withoutPart,
  withPart,
} from '@/lib/operations/deploy/wizard-edits';
import type { NewSecret } from './password-field';

const Owner = createContext<string | undefined>(undefined);

type MayLeave = ((href: string, isOnward: boolean) => boolean) | undefined;

/** Holds the open step's answer to whether a link may open `href` now. The step may save itself and open it later. */
export const BeforeLeaving = createContext<RefObject<MayLeave>>({ current: undefined });

interface StartChoices {
  rulesKey?: string;
  password?: NewSecret;
  options?: DeployOptions | undefined;
  note?: string | undefined;
}

const noChoices: StartChoices = {};

/** The choices of a deployment that has started. Only in memory, for another attempt if it fails. */
const Submitted = createContext<RefObject<StartChoices>>({ current: noChoices });

/**
 * Keeps step 4's choices in this tab, so that a copied password stays valid after a reload or a visit to another step.
 * `submitted` takes them out of the tab's storage.
 */
export function useStartChoices(): {
  earlier: StartChoices;
  keep: (choices: StartChoices) => void;
  submitted: () => void;
} {
  const { value, update } = useTabState(`${useContext(Owner)}:start`, noChoices);
  const memory = useContext(Submitted);
  const keep = useCallback((choices: StartChoices) => update(() => choices), [update]);
  return {
    earlier: value === noChoices ? memory.current : value,
    keep,
    submitted: () =>
      update((choices) => {
        memory.current = choices;
        return noChoices;
      }),
  };
}

/** Returns the open wizard's unsaved edits and their setter. */
export function useWizardEdits() {
  const owner = useContext(Owner);
  if (!owner) throw new Error('useWizardEdits outside of WizardEdits');
  const { value: edits, update } = useTabState(owner, noEdits);
  return { edits, update, unsaved: unsavedParts(edits) };
}

interface Props {
  userId: string;
  clusterId: string;
  children: ReactNode;
}

/** Keeps one cluster's unsaved wizard edits across page navigation. */
export function WizardEdits({ userId, clusterId, children }: Props) {
  const mayLeave = useRef<MayLeave>(undefined);
  const choices = useRef(noChoices);
  return (
    <Owner value={`deck-wizard:${userId}:${clusterId}`}>
      <WarnBeforeClosing />
      <BeforeLeaving value={mayLeave}>
        <Submitted value={choices}>{children}</Submitted>
      </BeforeLeaving>
    </Owner>
  );
}

function WarnBeforeClosing() {
  const { unsaved } = useWizardEdits();
  const isUnsaved = unsaved.length > 0;
  useEffect(() => {
    if (!isUnsaved) return;
    const warn = (event: BeforeUnloadEvent) => event.preventDefault();
    window.addEventListener('beforeunload', warn);
    return () => window.removeEventListener('beforeunload', warn);
  }, [isUnsaved]);
  return null;
}

/** Returns a part of the draft as edited, or as stored. */
export function useDraftPart<P extends EditedPart>(part: P, stored: Stored<P>) {
  type Value = Stored<P>['value'];
  const { edits, update, unsaved } = useWizardEdits();
  useEffect(() => update((before) => settledPart(before, part, stored)), [part, stored, update]);
  const edit = edits[part] as Stored<P> | undefined;
  const alter = (change: (value: Value) => Value) =>
    update((before) => {
      const now = (before[part] as Stored<P> | undefined)?.value ?? stored.value;
      return withPart(before, part, stored, change(now));
    });
  return {
    value: edit?.value ?? stored.value,
    /** The newest revision that this tab knows of. */
    revision: Math.max(edit?.revision ?? 0, stored.revision),
    isUnsaved: unsaved.includes(part),
    isOvertaken: isOvertaken(edits, part, stored),
    alter,
    change: (value: Value) => alter(() => value),
    saved: (sent: Value, revision: number) => update((before) => afterSave(before, part, sent, revision)),
    discard: () => update((before) => withoutPart(before, part)),
    keep: () => update((before) => rebasedPart(before, part, stored)),
  };
}
