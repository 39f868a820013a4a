import type { Locator, Page } from 'playwright-core'
import { download } from './controls.ts'
import { Region } from './region.ts'
import { Shell } from './shell.ts'

/** The 文件 tab. */
export class MaterialsPage extends Region {
  readonly meeting = new Region(this.root.getByRole('region', { name: '会议信息' }))
  readonly names = this.root.getByRole('heading', { level: 3 })
  readonly allButton = this.button('全部下载')
  readonly status = new Region(this.root.getByRole('status'))
  /** The paginated copy that the browser prints. */
  readonly printCopy = this.page.locator('#print-copy')

  constructor(page: Page) {
    super(page.locator('.materials'))
  }

  async open(): Promise<void> {
    await new Shell(this.page).tab(/^(文件|檔案|Files)$/u).click()
    await this.root.waitFor()
  }

  async backToText(): Promise<void> {
    await new Shell(this.page).tab(/^(正文|內文|Text)$/u).click()
    await this.page.locator('.tiptap').waitFor()
  }

  /** Expands a collapsed section, such as 其他格式. */
  expand(section: string): Promise<void> {
    return this.root.locator('summary', { hasText: section }).click()
  }

  /** One of 其他格式, by its extension. */
  async downloadFormat(extension: string): Promise<Buffer> {
    const button = this.button(`(.${extension})`)
    if (!(await button.isVisible())) await this.expand('其他格式')
    return download(button)
  }

  /** The 任务分解表, from any tab and in any language. */
  async downloadTasks(format: 'Excel' | 'Word'): Promise<Buffer> {
    await this.open()
    const buttons = this.button(/任[务務]分解表|Task table/u)
    if (format === 'Excel') return download(buttons.last())
    await buttons.first().click()
    return download(this.page.getByRole('menuitem', { name: format }))
  }

  async groupTasksByOwner(): Promise<void> {
    await this.open()
    await this.root
      .getByRole('listitem')
      .filter({ hasText: /任[务務]分解表|Task table/u })
      .locator('summary')
      .click()
    await this.root.getByRole('radio', { name: /负责人|負責人|owner/iu }).check()
  }

  row(name: string): Locator {
    return this.root
      .getByRole('listitem')
      .filter({ has: this.page.getByRole('heading', { name, exact: true }) })
  }

  download(name: string): Promise<Buffer> {
    return download(this.button(`下载${name}`, { exact: true }))
  }

  downloadAll(): Promise<Buffer> {
    return download(this.allButton)
  }

  downloadByLink(): Promise<Buffer> {
    return download(this.root.getByRole('link', { name: '点此下载' }))
  }
}
