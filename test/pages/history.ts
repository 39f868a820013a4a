import type { Locator, Page } from 'playwright-core'
import { Confirmation } from './dialogs.ts'
import { Screen } from './screen.ts'
import { Shell } from './shell.ts'

/** 历史: the deleted passages, the list of versions, and one version compared with the current text. */
export class HistoryPanel extends Screen {
  readonly versions = this.root.locator('.history-list').getByRole('button')
  readonly versionView = this.root.locator('.history-version')
  readonly versionButtons = this.versionView.getByRole('button')
  readonly noChanges = this.versionView.locator('.panel-empty')
  readonly changes = new Screen(this.root.locator('.history-changes'))
  readonly lines = this.changes.root.getByRole('listitem')
  readonly deletions = new Screen(this.root.locator('.history-deletions'))
  readonly inserted = this.root.locator('ins')
  readonly deleted = this.root.locator('del')
  /** Reports the last action. */
  readonly status = this.root.locator('.history-said')

  constructor(page: Page) {
    super(page.locator('.plan-panel'))
  }

  open(): Promise<void> {
    return new Shell(this.page).openPanel(/历史|歷史|History/u)
  }

  version(name: string): Locator {
    return this.versions.filter({ hasText: name })
  }

  async rename(name: string): Promise<void> {
    await this.click('改名')
    await this.field('版本名').fill(name)
    await this.page.keyboard.press('Enter')
  }

  /** Asks to restore the version that is shown. */
  async startRestore(): Promise<Confirmation> {
    await this.button('还原').click()
    return new Confirmation(this.page)
  }
}
