import { execFileSync } from 'node:child_process'
import type { Page } from 'playwright-core'
import { TestRunner } from 'vitest'
import { findProgram } from '../system.ts'

/** The text of the printed page. Skips the test if pdftotext is missing. */
export async function printedText(page: Page, order: '-raw' | '-layout' = '-raw'): Promise<string> {
  const pdftotext = findProgram('pdftotext')
  if (pdftotext === '') TestRunner.getCurrentTest()?.context.skip('pdftotext is missing')
  const input = await page.pdf({ preferCSSPageSize: true })
  return execFileSync(pdftotext, [order, '-', '-'], { input }).toString().normalize('NFKC')
}

/** The text of each printed page, without white space. */
export const printedPages = async (page: Page): Promise<string[]> =>
  (await printedText(page))
    .split('\f')
    .slice(0, -1)
    .map((one) => one.replace(/\s/gu, ''))
