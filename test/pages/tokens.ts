import { Confirmation, Dialog } from './dialogs.ts'
import { Shell } from './shell.ts'

/** 程序和 AI 助手: a plan's API tokens. */
export class TokensDialog extends Dialog {
  readonly nameField = this.field('令牌名称')
  readonly secretField = this.root.getByLabel('令牌', { exact: true })

  open(): Promise<void> {
    return new Shell(this.page).act(/程序和 AI 助手|Programs and assistants/u)
  }

  async submitName(name: string): Promise<void> {
    await this.nameField.fill(name)
    await this.nameField.press('Enter')
  }

  /** Revokes the listed token with this name, and waits until it is gone. */
  async revoke(name: string): Promise<void> {
    await this.item(name).click('撤销')
    await new Confirmation(this.page).submit()
    await this.item(name).root.waitFor({ state: 'detached' })
  }
}
