import type { Page } from 'playwright-core'
import { Dialog } from './dialogs.ts'
import { Screen } from './screen.ts'

/** The note above a summary's text, and the form before drafting. */
export class SummaryNote extends Screen {
  readonly form = new Dialog(this.page)

  constructor(page: Page) {
    super(page.locator('.plan-banner'))
  }

  draftByHand(): Promise<void> {
    return this.form.click(/整理素材|Write it by hand/u)
  }

  /** Fetches the reports now, as on coming back to the tab. */
  refresh(): Promise<boolean> {
    return this.page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
  }
}
