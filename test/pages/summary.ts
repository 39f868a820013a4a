import type { Page } from 'playwright-core'
import { Dialog } from './dialogs.ts'
import type { Name } from './region.ts'
import { Screen } from './screen.ts'

/** The note above a summary's text, and the outline before drafting. */
export class SummaryNote extends Screen {
  readonly form = new Dialog(this.page)

  constructor(page: Page) {
    super(page.locator('.plan-banner'))
  }

  /** A theme of the outline. */
  theme(name: string): Screen {
    return new Screen(this.form.root.getByRole('group', { name, exact: true }))
  }

  /** Picks from the menu of 重新起草. */
  async redraft(item: Name): Promise<void> {
    await this.click(/重新起草|Draft again/u)
    await this.page.getByRole('menuitem', { name: item }).click()
  }

  /** Fetches the reports now, as on coming back to the tab. */
  refresh(): Promise<boolean> {
    return this.page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
  }
}
