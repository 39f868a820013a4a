import type { Locator } from 'playwright-core'
import { choose } from './controls.ts'
import { Dialog } from './dialogs.ts'
import { Shell } from './shell.ts'

const SHARE = /^(分享|Share)/u

/** 分享: invitation links, and who can see the plan. */
export class ShareDialog extends Dialog {
  readonly trigger = this.page.getByRole('button', { name: SHARE }).first()
  readonly linkField = this.field('邀请链接')
  readonly qrCode = this.root.getByAltText('邀请二维码')
  readonly entries = this.root.getByRole('listitem')

  open(): Promise<void> {
    return new Shell(this.page).act(SHARE)
  }

  setRole(label: string): Promise<void> {
    return choose(this.field('对方的身份'), label)
  }

  setMaxUses(count: number): Promise<void> {
    return this.field('最多几人').fill(String(count))
  }

  async createLink(): Promise<string> {
    // By key, because the button moves when the lists below it load.
    await this.button('生成链接和二维码').press('Enter')
    await this.qrCode.waitFor()
    return this.linkField.inputValue()
  }

  async copyInvitation(): Promise<void> {
    await this.button('复制').click()
    await this.button('已复制').waitFor()
  }

  /** Revokes the listed link with this text. If anybody joined by it, `remove` names those to remove. */
  async revoke(text: string, remove?: readonly string[]): Promise<void> {
    const button = this.item(text).button(/^撤销/u)
    await button.click()
    if (remove !== undefined) {
      const confirmation = this.page.getByRole('alertdialog')
      for (const name of remove) await confirmation.getByRole('checkbox', { name }).check()
      await confirmation.getByRole('button', { name: /^撤销/u }).click()
      await confirmation.waitFor({ state: 'detached' })
    }
    await button.waitFor({ state: 'detached' })
  }

  /** A person's checkbox, if it has this state. */
  access(name: string, checked: boolean): Locator {
    return this.root.getByRole('checkbox', { name, checked })
  }
}
