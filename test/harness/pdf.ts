import { execFileSync } from 'node:child_process'
import type { Page } from 'playwright-core'

/** The text of each printed page, without white space. */
export async function printedPages(page: Page): Promise<string[]> {
  const input = await page.pdf({ preferCSSPageSize: true })
  const text = execFileSync('pdftotext', ['-raw', '-', '-'], { input }).toString().normalize('NFKC')
  return text
    .split('\f')
    .slice(0, -1)
    .map((one) => one.replace(/\s/gu, ''))
}
