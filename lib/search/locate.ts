// Every page loads this file, so keep it small.

interface NavLink {
  href: string;
  label: string;
  unlisted?: boolean;
}

export interface NavSection extends NavLink {
  pages: NavLink[];
}

/** Returns the page whose address is the longest prefix of `path`, with its section. */
export function locate(
  sections: NavSection[],
  path: string,
): { section: NavSection; href: string } | undefined {
  return sections
    .flatMap((section) => section.pages.map(({ href }) => ({ section, href })))
    .filter(({ href }) => `${path}/`.startsWith(`${href}/`))
    .sort((a, b) => b.href.length - a.href.length)[0];
}
