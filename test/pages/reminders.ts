import type { Page } from 'playwright-core'
import { Confirmation, Dialog } from './dialogs.ts'
import { Screen } from './screen.ts'

/** 群提醒 in 工会设置. */
export class RobotSection extends Screen {
  readonly dialog = new Dialog(this.page)

  constructor(page: Page) {
    super(page.locator('.robot'))
  }

  /** Fills the open dialog and presses 发送测试. */
  async sendTest({ address, secret }: { address: string; secret: string }): Promise<void> {
    await this.dialog.field('机器人地址').fill(address)
    await this.dialog.field('加签密钥').fill(secret)
    await this.dialog.click('发送测试')
  }

  async remove(): Promise<void> {
    await this.click('移除机器人')
    await new Confirmation(this.page).submit()
  }
}

/** The messages for the group chat in 等我处理. */
export class ReminderRows extends Screen {
  readonly messages = this.root.locator('.reminder p')

  constructor(page: Page) {
    super(page.locator('.inbox'))
  }
}
