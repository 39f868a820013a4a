import type { Page } from 'playwright-core'
import { Screen } from './screen.ts'

/** The open dialog. */
export class Dialog extends Screen {
  readonly primaryButton = this.root.locator('.primary')
  readonly closeButton = this.button(/^(关闭|取消)$/u).last()

  constructor(page: Page, role: 'dialog' | 'alertdialog' = 'dialog') {
    super(page.getByRole(role))
  }

  /** Clicks the primary button and waits for the dialog to close. */
  async submit(): Promise<void> {
    await this.primaryButton.click()
    await this.closed()
  }

  async close(): Promise<void> {
    await this.closeButton.click()
    await this.closed()
  }

  async escape(): Promise<void> {
    await this.page.keyboard.press('Escape')
    await this.closed()
  }

  closed(): Promise<void> {
    return this.root.waitFor({ state: 'detached' })
  }
}

/** The question before an irreversible action. */
export class Confirmation extends Dialog {
  constructor(page: Page) {
    super(page, 'alertdialog')
  }
}
