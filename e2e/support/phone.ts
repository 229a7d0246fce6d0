import type { Page } from '@playwright/test';

export const phoneScreen = { width: 390, height: 844 };

/** Returns what makes the page, or its open dialog, hard to use on a phone. */
export function phoneFaults(page: Page): Promise<string[]> {
  return page.evaluate((width) => {
    const root = document.querySelector('dialog[open]') ?? document.body;
    const shown = (selector: string) =>
      [...root.querySelectorAll(selector)].filter((each) => each.checkVisibility() && each.clientWidth > 1);
    const named = (fault: string, all: Element[]) =>
      all.map((each) => `${fault}: ${each.outerHTML.slice(0, 200)}`);
    const fields = 'input:not([type=checkbox], [type=radio]), select, textarea';
    const scrolls = (each: Element) =>
      each.scrollWidth > each.clientWidth + 1 && getComputedStyle(each).overflowX === 'auto';
    return [
      ...(document.documentElement.scrollWidth > width ? ['the page is too wide'] : []),
      // Rows of tabs and preformatted text may scroll.
      ...named('scrolls sideways', [root, ...shown(':not(nav, nav *, pre)')].filter(scrolls)),
      ...named(
        'too small to tap',
        shown(`button, summary, ${fields}`).filter((each) => each.getBoundingClientRect().height < 43.5),
      ),
      ...named(
        'text under 16 px',
        shown(fields).filter((each) => Number.parseFloat(getComputedStyle(each).fontSize) < 16),
      ),
    ];
  }, phoneScreen.width);
}
