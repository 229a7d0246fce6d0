import { dequal } from 'dequal/lite';
import type { ClusterSpec } from '@/lib/core/topology/spec';

/** The choices of the wizard's first step. */
export interface DownloadChoice {
  packageId: string;
  installDir: string;
  hostIds: string[];
}

interface Parts {
  download: DownloadChoice;
  configuration: ClusterSpec;
}

/** A part of the draft that is edited in a form before it is saved. */
export type EditedPart = keyof Parts;

/** A part's value in the stored draft, and the draft's revision. */
export interface Stored<P extends EditedPart> {
  revision: number;
  value: Parts[P];
}

interface Edit<P extends EditedPart> extends Stored<P> {
  /** The stored value when the edit started. */
  base: Parts[P];
}

/** The unsaved input in one cluster's wizard. It is kept in the browser tab. */
export type WizardEdits = { [P in EditedPart]?: Edit<P> } & {
  /** Scripts of the last two steps that differ from the tutorial's. */
  scripts?: Record<string, string>;
};

/** A tab's state before anything is edited. */
export const noEdits: WizardEdits = {};

/** Returns the choice with the proposed package if none is chosen. A chosen package is kept, even if it is not in the list yet. */
export function withProposed(choice: DownloadChoice, proposed: string | undefined): DownloadChoice {
  return choice.packageId || !proposed ? choice : { ...choice, packageId: proposed };
}

function put<P extends EditedPart>(edits: WizardEdits, part: P, edit: Edit<P>): WizardEdits {
  return { ...edits, [part]: edit };
}

/** Returns the edits without those of one part. */
export function withoutPart(edits: WizardEdits, part: EditedPart | 'scripts'): WizardEdits {
  const { [part]: _gone, ...rest } = edits;
  return Object.keys(rest).length > 0 ? rest : noEdits;
}

/** Returns the edits with a part's new value. Returning to the original value discards the edit. */
export function withPart<P extends EditedPart>(
  edits: WizardEdits,
  part: P,
  stored: Stored<P>,
  value: Parts[P],
): WizardEdits {
  const { base, revision } = (edits[part] as Edit<P> | undefined) ?? {
    base: stored.value,
    revision: stored.revision,
  };
  if (revision <= stored.revision && dequal(value, base)) return withoutPart(edits, part);
  return put(edits, part, { base, revision, value });
}

/** Returns the edits after `sent` was stored as this revision; later typing remains an edit. */
export function afterSave<P extends EditedPart>(
  edits: WizardEdits,
  part: P,
  sent: Parts[P],
  revision: number,
): WizardEdits {
  const value = (edits[part] as Edit<P> | undefined)?.value ?? sent;
  return put(edits, part, { base: sent, revision, value });
}

/** Returns the edits without those that the stored draft now contains. */
export function settledPart<P extends EditedPart>(
  edits: WizardEdits,
  part: P,
  stored: Stored<P>,
): WizardEdits {
  const edit = edits[part] as Edit<P> | undefined;
  // The page still shows the value from before the last save.
  if (!edit || stored.revision < edit.revision) return edits;
  if (dequal(edit.value, stored.value) || dequal(edit.value, edit.base)) return withoutPart(edits, part);
  const isMoved = stored.revision > edit.revision && dequal(edit.base, stored.value);
  return isMoved ? put(edits, part, { ...edit, revision: stored.revision }) : edits;
}

/** True if another user or step saved this part since the edit started. */
export function isOvertaken<P extends EditedPart>(edits: WizardEdits, part: P, stored: Stored<P>): boolean {
  const edit = edits[part] as Edit<P> | undefined;
  return edit !== undefined && stored.revision > edit.revision && !dequal(edit.base, stored.value);
}

/** Returns the edits with this part rebased on the stored value. */
export function rebasedPart<P extends EditedPart>(
  edits: WizardEdits,
  part: P,
  stored: Stored<P>,
): WizardEdits {
  const edit = edits[part] as Edit<P> | undefined;
  if (!edit) return edits;
  return put(edits, part, { base: stored.value, revision: stored.revision, value: edit.value });
}

/** Returns the parts whose edits are not stored, in the order of the steps. */
export function unsavedParts(edits: WizardEdits): EditedPart[] {
  return (['download', 'configuration'] as const).filter((part) => {
    const edit = edits[part];
    return edit !== undefined && !dequal(edit.value, edit.base);
  });
}

/** Returns the edits with a script's text. Returning to the tutorial's own text discards the edit. */
export function withScript(edits: WizardEdits, id: string, source: string, own: string): WizardEdits {
  const { [id]: _before, ...others } = edits.scripts ?? {};
  const scripts = source === own ? others : { ...others, [id]: source };
  return Object.keys(scripts).length > 0 ? { ...edits, scripts } : withoutPart(edits, 'scripts');
}
