import type { Page } from 'playwright-core'
import { Confirmation, Dialog } from './dialogs.ts'
import { RecoveryPages, type SavedFile } from './recovery.ts'
import { Screen } from './screen.ts'

/** A planned move: the chair's dialog, the old address's Home, and the arrival at the new one. */
export class MovePages extends Screen {
  readonly address = this.root.locator('.move-address')
  readonly wayBack = this.hyperlink('回旧网址保存恢复文件')
  readonly signInButton = this.button(/身份登录新网址/u)

  constructor(page: Page) {
    super(page.locator('body'))
  }

  /** From the committee's settings. */
  async declare(to: string): Promise<void> {
    await this.click('搬到新网址')
    const dialog = new Dialog(this.page)
    await dialog.root.getByRole('textbox', { name: '新网址' }).fill(to)
    await dialog.primaryButton.click()
    await this.address.waitFor()
  }

  async callOff(): Promise<void> {
    await this.click('取消搬家')
    await new Confirmation(this.page).primaryButton.click()
    await this.address.waitFor({ state: 'detached' })
  }

  saveFile(): Promise<SavedFile> {
    return new RecoveryPages(this.page).download('保存恢复文件')
  }

  /** Follows her own link and signs in at the new address. Returns that link. */
  async arrive(): Promise<string> {
    await this.signInButton.click()
    await this.page.waitForURL(/\/arrive/u)
    const link = this.page.url()
    await this.root.locator('button[type=submit]').click()
    await this.page.waitForURL((url) => url.pathname !== '/arrive')
    return link
  }

  /** On the page that an arrival with unsynced work leads to. */
  async importFile(file: SavedFile): Promise<void> {
    await this.shows('还差一步')
    await new RecoveryPages(this.page).chooseOwn(file)
    await new Confirmation(this.page).submit()
    await this.shows('已导入')
  }
}
