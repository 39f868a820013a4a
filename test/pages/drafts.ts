import type { Page } from 'playwright-core'
import { Screen } from './screen.ts'

/** The note that offers the words of unsaved forms and cells. */
export class DraftsNote extends Screen {
  constructor(page: Page) {
    super(page.locator('.drafts-note'))
  }

  /** Each draft's label and words. */
  lines(): Promise<string[]> {
    return this.root.locator('li > p').allTextContents()
  }
}
