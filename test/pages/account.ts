import type { Locator, Page } from 'playwright-core'
import { Dialog } from './dialogs.ts'
import type { Name } from './region.ts'
import { Screen } from './screen.ts'

/** The menu under the user's name. */
export class AccountMenu extends Screen {
  readonly trigger = this.page.getByRole('button', { name: / · (主席|委员|委員|代表|Chair|Member)$/u })
  readonly loginLink = new Dialog(this.page)
  readonly loginQrCode = this.page.getByAltText('登录二维码')

  constructor(page: Page) {
    super(page.getByRole('menu'))
  }

  /** The trigger, such as `周主席 · 主席`. */
  signedInAs(nameAndRole: string): Locator {
    return this.page.getByRole('button', { name: nameAndRole })
  }

  async open(): Promise<void> {
    await this.trigger.click()
    await this.root.waitFor()
  }

  async pick(item: Name): Promise<void> {
    await this.open()
    await this.pickFromMenu(item)
  }

  async setLanguage(language: string): Promise<void> {
    await this.open()
    await this.root.getByRole('menuitemradio', { name: language }).click()
    await this.root.waitFor({ state: 'detached' })
  }

  /** Leaves the dialog open. */
  async createLoginLink(): Promise<string> {
    await this.pick('在另一台设备上打开')
    return this.loginLink.field('登录链接').inputValue()
  }
}
