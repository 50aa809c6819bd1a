// Scans one screen in both themes, which have the same layout, so that a test needn't open the page once for each.

import { axe, painted } from "./harness.mjs";

/** Changes the system's color scheme, which the page follows until the user chooses a theme. */
export async function useTheme(page, theme) {
  await page.emulateMedia({ colorScheme: theme });
  await page.locator(`html[data-theme=${theme}]`).waitFor();
  await painted(page);
}

/** Axe's findings in the dark theme, for a page in the light one. It leaves the page as it was. */
async function axeInDark(page) {
  await useTheme(page, "dark");
  const findings = await axe(page);
  await useTheme(page, "light");
  return findings.map((finding) => `dark: ${finding}`);
}

/** Axe's findings in the light theme and in the dark one. */
export async function axeInBothThemes(page) {
  return [...(await axe(page)), ...(await axeInDark(page))];
}
