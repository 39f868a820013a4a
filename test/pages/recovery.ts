import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { Screen } from './screen.ts'

export type SavedFile = { name: string; mimeType: string; buffer: Buffer }

/** What a device holds, and the first-run page's form that recovers from it. */
export class RecoveryPages extends Screen {
  readonly held = this.heading('本机保存的内容')

  constructor(page: Page) {
    super(page.locator('body'))
  }

  async download(button: string): Promise<SavedFile> {
    const [file] = await Promise.all([this.page.waitForEvent('download'), this.click(button)])
    const buffer = await readFile(await file.path())
    return { name: file.suggestedFilename(), mimeType: 'application/octet-stream', buffer }
  }

  async add(...files: SavedFile[]): Promise<void> {
    const [chooser] = await Promise.all([this.page.waitForEvent('filechooser'), this.click('选择恢复文件')])
    await chooser.setFiles(files)
  }

  async chooseOwn(file: SavedFile, button = '导入恢复文件'): Promise<void> {
    const [chooser] = await Promise.all([this.page.waitForEvent('filechooser'), this.click(button)])
    await chooser.setFiles(file)
  }

  /** Opens the first plan that has unsent work. */
  unfoldUnsent(): Promise<void> {
    return this.root.locator('summary', { hasText: '有未同步的修改' }).first().click()
  }

  /** How many plans the background copy has stored. */
  copiedPlans(user: string): Promise<number> {
    return this.page.evaluate(async (name) => {
      if (!(await indexedDB.databases()).some((one) => one.name === name)) return 0
      const opening = indexedDB.open(name)
      await new Promise((resolve) => opening.addEventListener('success', resolve))
      const reading = opening.result.transaction('plans').objectStore('plans').getAll()
      await new Promise((resolve) => reading.addEventListener('success', resolve))
      opening.result.close()
      return reading.result.filter((plan) => plan.copied).length
    }, `gongni.1.${user}.index`)
  }
}
