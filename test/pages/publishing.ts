import type { Page } from 'playwright-core'
import { download } from './controls.ts'
import { Confirmation, Dialog } from './dialogs.ts'
import { Screen } from './screen.ts'
import { Shell } from './shell.ts'

/** 公示与异议. */
export class PublishDialog extends Dialog {
  readonly publishButton = this.button('发布公示')
  readonly answerField = this.field('主席答复')

  open(): Promise<void> {
    return new Shell(this.page).startStep(/^(公示|公示链接和异议|提出异议)$/u)
  }

  /** Returns the public URL. */
  async publish(): Promise<string> {
    await this.publishButton.click()
    return this.root.getByRole('textbox', { name: '公示链接' }).inputValue()
  }

  downloadPapers(): Promise<Buffer> {
    return download(this.button('下载公示和其他材料'))
  }

  async object(text: string): Promise<void> {
    await this.field('我的异议').fill(text)
    await this.click('提交异议')
  }

  async revoke(): Promise<void> {
    await this.click('撤下公示')
    await new Confirmation(this.page).submit()
  }
}

/** /verify */
export class VerifyPage extends Screen {
  readonly code = this.field('校验码')
  readonly publicKey = this.field('公钥')
  readonly match = this.root.locator('.verify-match')

  constructor(page: Page) {
    super(page.locator('body'))
  }

  choose(buffer: Buffer, name = 'plan.jsonl'): Promise<void> {
    return this.field('选择收到的文件').setInputFiles({ name, mimeType: 'application/octet-stream', buffer })
  }

  async check(buffer: Buffer, name?: string): Promise<void> {
    await this.choose(buffer, name)
    await this.click('开始核对')
  }

  /** Expands the text that the bundle contains. */
  async showText(): Promise<Screen> {
    await this.text('查看文件里的正文').click()
    return new Screen(this.page.frameLocator('iframe').locator('body'))
  }
}
