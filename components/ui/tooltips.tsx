'use client';

import { type ComponentType, type ReactNode, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Tip } from './tooltip-popup';

const DELAY_MS = 400;
const CONTROL = 'a, summary, label, :is(button, input, select, textarea):enabled';

const titled = (target: EventTarget | null): HTMLElement | null =>
  target instanceof Element ? target.closest<HTMLElement>('[title]:not([title=""])') : null;

/**
 * Shows the `title` of any element as a tooltip, for the mouse, the keyboard and touch. The browser does so only for
 * the mouse. One tooltip serves the whole page, so a table with thousands of them costs nothing more.
 */
export function Tooltips(): ReactNode {
  const [shown, setShown] = useState<Tip & { Popup: ComponentType<Tip> }>();
  useEffect(() => {
    let current: (Tip & { timer: number }) | undefined;
    const hide = (): void => {
      if (!current) return;
      const { element, text, timer } = current;
      current = undefined;
      clearTimeout(timer);
      if (element.getAttribute('title') === '') element.title = text;
      setShown(undefined);
    };
    const show = (element: HTMLElement | null, afterMs: number): void => {
      hide();
      if (!element) return;
      const open = async (): Promise<void> => {
        const popup = await import('./tooltip-popup').catch(() => undefined);
        if (!popup || current !== tip || !element.isConnected) return;
        // Otherwise the browser would show its own too.
        if (afterMs > 0) element.title = '';
        setShown({ ...tip, Popup: popup.TooltipPopup });
      };
      const tip = { element, text: element.title, timer: window.setTimeout(open, afterMs) };
      current = tip;
    };
    const ended = new AbortController();
    const on = <K extends keyof WindowEventMap>(
      name: K,
      listener: (event: WindowEventMap[K]) => void,
    ): void => window.addEventListener(name, listener, { capture: true, signal: ended.signal });
    on('pointermove', ({ pointerType, target }) => {
      if (pointerType === 'mouse' && !current?.element.contains(target as Node))
        show(titled(target), DELAY_MS);
    });
    on('pointerup', ({ pointerType, target }) => {
      if (pointerType !== 'mouse' && !(target as Element).closest(CONTROL)) show(titled(target), 0);
    });
    on('focusin', ({ target }) => {
      if ((target as Element).matches('[title]:focus-visible:not(input, textarea)')) show(titled(target), 0);
    });
    // At once, or the tooltip would keep an Escape from the dialog around it.
    on('keydown', () => current && flushSync(hide));
    for (const name of ['pointerdown', 'focusout', 'scroll'] as const) on(name, hide);
    return () => ended.abort();
  }, []);
  return shown ? <shown.Popup element={shown.element} text={shown.text} /> : null;
}
