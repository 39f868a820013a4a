/** Accessibility checks with axe-core. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type * as Axe from 'axe-core'
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import type { Region } from '../pages/region.ts'

const SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

const WCAG_AA: Axe.RunOnly = { type: 'tag', values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'] }
/** The only rules whose result depends on the colour scheme. */
const COLOUR_RULES: Axe.RunOnly = { type: 'rule', values: ['color-contrast', 'link-in-text-block'] }

/** A whole page, or one part of it, which is several times faster to check. */
type Scope = Page | Locator

const pageOf = (scope: Scope): Page => ('page' in scope ? scope.page() : scope)

async function run(scope: Scope, runOnly: Axe.RunOnly): Promise<string[]> {
  const page = pageOf(scope)
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(SOURCE)
  return ('page' in scope ? scope : page.locator('body')).evaluate(async (root, rules) => {
    const { axe } = window as unknown as { axe: typeof Axe }
    const results = await axe.run(root === document.body ? document : root, {
      runOnly: rules,
      resultTypes: ['violations'],
      selectors: false,
      // Preloading fetches the stylesheets again, for rules that we do not run.
      preload: false,
    })
    return results.violations.flatMap(({ id, nodes }) =>
      nodes.map(
        ({ html, failureSummary = '' }) => `${id}: ${html.slice(0, 120)} — ${failureSummary.slice(0, 160)}`,
      ),
    )
  }, runOnly)
}

/** Violations of WCAG 2.2 A and AA, one line per element. */
export const violations = (scope: Scope): Promise<string[]> => run(scope, WCAG_AA)

/** Violations in the light and the dark colour scheme. Leaves the page dark. */
export async function violationsInBoth(scope: Scope): Promise<string[]> {
  await pageOf(scope).emulateMedia({ colorScheme: 'light' })
  const light = await run(scope, WCAG_AA)
  await pageOf(scope).emulateMedia({ colorScheme: 'dark' })
  const dark = await run(scope, COLOUR_RULES)
  return [...light.map((line) => `light: ${line}`), ...dark.map((line) => `dark: ${line}`)]
}

/** Checks a page object's part of the page. */
export async function expectAccessible({ root }: Region, { inBothSchemes = false } = {}): Promise<void> {
  expect(await (inBothSchemes ? violationsInBoth(root) : violations(root))).toEqual([])
}
