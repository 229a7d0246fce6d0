'use client';

import { createContext, type ReactNode, useContext, useEffect, useId, useRef, useState } from 'react';
import { useT } from '@/lib/core/i18n/client';
import { Button } from './button';
import { CloseButton } from './close-button';
import { cx } from './cx';
import { Notice } from './notice';

interface Props {
  open: boolean;
  onClose: () => void;
  title: ReactNode;
  children: ReactNode;
  wide?: boolean;
  /** It shows something that Deck cannot show again, so Escape and the close button ask first. */
  showsOnce?: boolean;
}

const Mark = createContext<ReactNode>(null);

/** The dialogs inside show `mark` beside their title, because they cover the page that says what they act on. */
export function MarkedDialogs({ mark, children }: { mark: ReactNode; children: ReactNode }): ReactNode {
  return <Mark value={mark}>{children}</Mark>;
}

function CloseQuestion({ onClose }: Pick<Props, 'onClose'>) {
  const t = useT();
  return (
    <div role="alert" className="px-4 pt-4">
      <Notice
        kind="warning"
        action={
          <Button small kind="danger" onClick={onClose}>
            {t({ en: 'Close anyway', zh: '仍然关闭' })}
          </Button>
        }
      >
        {t({
          en: 'Have you saved this? Deck cannot show it again.',
          zh: '是否已保存？关闭后将无法再次查看。',
        })}
      </Notice>
    </div>
  );
}

/** A modal built on the native dialog element: focus is trapped, Escape closes it, and focus is then restored. */
export function Dialog({ open, onClose, title, children, wide, showsOnce }: Props) {
  const ref = useRef<HTMLDialogElement>(null);
  const opener = useRef<Element>(null);
  const titleId = useId();
  const mark = useContext(Mark);
  const [isAsking, setAsking] = useState(false);
  if (isAsking && !showsOnce) setAsking(false);
  const dismiss = () => {
    if (!open || !showsOnce) return onClose();
    // Browsers do not let a page refuse a repeated Escape, so the dialog opens again instead.
    if (!ref.current?.open) ref.current?.showModal();
    setAsking(true);
  };
  useEffect(() => {
    const dialog = ref.current;
    if (!dialog) return;
    if (open && !dialog.open) {
      opener.current = document.activeElement;
      dialog.showModal();
    }
    if (!open && dialog.open) dialog.close();
  }, [open]);
  // Only close() restores the focus, so a dialog unmounted while open would lose it.
  useEffect(
    () => () => {
      if (document.activeElement !== document.body) return;
      if (opener.current instanceof HTMLElement) opener.current.focus({ preventScroll: true });
    },
    [],
  );
  return (
    <dialog
      ref={ref}
      aria-labelledby={titleId}
      onClose={dismiss}
      className={cx(
        // Do not inherit text styles from the container of the button that opens it, such as a table cell.
        'whitespace-normal text-left font-normal font-sans text-base',
        'm-auto max-h-[90vh] w-full overflow-auto rounded border border-line bg-panel p-0 text-ink',
        'max-md:mb-0 max-md:max-h-[94dvh] max-md:max-w-none max-md:rounded-b-none',
        wide ? 'max-w-4xl' : 'max-w-lg',
      )}
    >
      {open ? (
        <>
          <header className="sticky top-0 z-10 flex items-center justify-between border-line border-b bg-panel px-4 py-2">
            <h2 id={titleId} className="font-semibold">
              {title}
              {mark ? <> {mark}</> : null}
            </h2>
            <CloseButton onClose={dismiss} />
          </header>
          {isAsking ? <CloseQuestion onClose={onClose} /> : null}
          {/* The dialog is the only thing that scrolls, even around a list that limits its height on a page. */}
          <div className="p-4 [&_:not(dialog,.absolute,.fixed)]:max-h-none">{children}</div>
        </>
      ) : null}
    </dialog>
  );
}
