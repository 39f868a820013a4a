import type { Download, Locator, Page } from 'playwright-core'
import { choose } from './controls.ts'
import { Confirmation, Dialog } from './dialogs.ts'
import { Screen } from './screen.ts'

/** 成员, with its roster and devices, and the archive of 工会设置. */
export class CommitteePage extends Screen {
  readonly rosterField = this.field('添加姓名，一行一个')
  readonly roleSelects = this.root.getByRole('combobox')
  private readonly dialog = new Dialog(this.page)
  private readonly confirmation = new Confirmation(this.page)

  constructor(page: Page) {
    super(page.locator('body'))
  }

  actionsOf(member: string): Locator {
    return this.button(`${member}的更多操作`)
  }

  async startAction(member: string, action: string): Promise<void> {
    await this.actionsOf(member).click()
    await this.pickFromMenu(action)
  }

  /** Picks an action from a member's menu and confirms it. */
  async confirmAction(member: string, action: string): Promise<void> {
    await this.startAction(member, action)
    await this.confirmation.submit()
  }

  /** Picks an item of the focused menu button. */
  async pickWithKeys(action: string): Promise<void> {
    await this.page.keyboard.press('Enter')
    await this.page.getByRole('menuitem', { name: action }).press('Enter')
  }

  async anonymise(name: string): Promise<void> {
    await this.root
      .getByRole('listitem')
      .filter({ hasText: name })
      .getByRole('button', { name: '匿名' })
      .click()
    await this.confirmation.submit()
  }

  setRole(member: string, role: string): Promise<void> {
    return choose(this.root.getByRole('combobox', { name: `${member}的身份` }), role)
  }

  async narrowAccess(): Promise<void> {
    await this.button('缩小范围').click()
    await this.confirmation.submit()
  }

  /** Leaves the list of devices open. */
  async signOutOnlyDevice(member: string): Promise<void> {
    await this.startAction(member, '登录设备')
    await this.dialog.button('退出登录').click()
    await this.confirmation.submit()
  }

  /** Also ends the member's sessions. Leaves the dialog open. */
  async createRecoveryLink(member: string): Promise<string> {
    await this.startAction(member, '登录链接')
    await this.dialog.shows(`给“${member}”一个登录链接`)
    await this.dialog.checkbox('同时让其他设备上的登录失效').check()
    await this.dialog.click('生成链接和二维码')
    return this.dialog.field('登录链接').inputValue()
  }

  async addToRoster(lines: string): Promise<void> {
    await this.rosterField.fill(lines)
    await this.click('加入名单')
  }

  removeFromRoster(name: string): Promise<void> {
    return this.click(`从名单删除${name}`)
  }

  async downloadArchive(): Promise<Download> {
    const [file] = await Promise.all([this.page.waitForEvent('download'), this.click('导出全部数据')])
    return file
  }
}
